import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { plainName } from '../course/near-miss.ts';
import { slashed } from '../course/slashed.ts';
import { fileOf, STEPS, type Step } from '../course/steps.ts';
import { CONFLICT, misnamedIn, whyUnreadable } from '../course/unreadable.ts';
import type { Trouble } from './outcome.ts';

/**
 * A file that a step needs, its own or that of an earlier one, and that is not there or cannot be run. Those in
 * `standIns` are not read.
 */
export function cannotBeRead(
  root: string,
  code: string,
  step: Step,
  standIns: ReadonlyMap<string, string> = new Map(),
): Trouble | undefined {
  for (const each of STEPS.slice(0, step.number)) {
    if (standIns.has(fileOf(each))) continue;
    const path = resolve(root, code, fileOf(each));
    const name = `${slashed(code)}/${fileOf(each)}`;
    if (existsSync(path)) {
      const why = whyUnreadable(path);
      if (why === CONFLICT) return { message: `${name} ${why}.`, place: { file: name, line: lineOfConflict(path) } };
      if (why !== undefined) return { message: `${name} ${why}.` };
      const helper = unreadableHelper(path);
      if (helper !== undefined) return { message: `${name} imports ${helper}.` };
      continue;
    }
    const misnamed = misnamedIn(resolve(root, code), each);
    if (misnamed !== undefined) return { message: `${slashed(code)}/${misnamed}.` };
    const gone = `${name} is not there.`;
    if (each !== step) return { message: `${gone} node rumor reset ${each.number} brings it back.` };
    return { message: `${gone} Was it deleted, renamed or moved?`, reset: true };
  }
  return undefined;
}

/** A file of the learner's own that lies beside a step, and why it cannot be imported. */
function unreadableHelper(path: string): string | undefined {
  const folder = dirname(path);
  const imports = readFileSync(path, 'utf8').matchAll(/^import (?!type )[^;'"]*['"]\.\/([^/'"]+\.ts)['"]/gm);
  for (const [, name = ''] of imports) {
    const file = resolve(folder, name);
    if (existsSync(file)) {
      const why = whyUnreadable(file)?.replace('node rumor update saves it', 'save it');
      if (why !== undefined) return `${name}, which ${why}`;
      continue;
    }
    const instead = readdirSync(folder).find((each) => plainName(each) === plainName(name));
    if (instead !== undefined) return `${name}, but the file is called ${instead}`;
  }
  return undefined;
}

function lineOfConflict(path: string): number {
  return readFileSync(path, 'utf8').split('\n').findIndex((text) => text.startsWith('<<<<<<<')) + 1;
}
