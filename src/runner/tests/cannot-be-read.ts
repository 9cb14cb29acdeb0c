import { existsSync, readFileSync } from 'node:fs';
import { basename, relative, resolve } from 'node:path';
import { helpersOf, isFile } from '../../course/source/imported-files.ts';
import { jsonIn } from '../../course/source/read-json.ts';
import { tellMissingFile } from '../../platform/fs/missing-file.js';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, STEPS, type Step } from '../../course/content/steps.ts';
import {
  CONFLICT,
  isUtf16,
  MARK,
  misnamedIn,
  tellWorkBeside,
  unreadableHelper,
  whyUnreadable,
} from '../../course/source/unreadable.ts';
import { withoutComments } from '../../course/content/without-comments.ts';
import type { Trouble } from './outcome.ts';

/** TypeScript allows these, but Node does not. */
const NOT_IN_NODE = {
  'a decorator': /^[\w\s{]*(?<!\w)@\w/,
  'an accessor field': /^[\w\s{]*\baccessor #?\w+\s*[=:;!]/,
};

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
      const read = (): string => readFileSync(path, 'utf8');
      const why = whyUnreadable(path);
      if (why?.startsWith(CONFLICT)) {
        return { message: `${name} ${CONFLICT}.`, place: { file: name, line: lineOf(MARK, read()) } };
      }
      if (why !== undefined) return { message: `${name} ${why}.` };
      const helper = unreadableHelper(resolve(root, code), each) ?? brokenJson(resolve(root, code), each);
      if (helper !== undefined) return { message: `${name} ${helper}.` };
      for (const [what, pattern] of Object.entries(NOT_IN_NODE)) {
        const line = lineOf(pattern, withoutComments(read()));
        if (line > 0) return { message: `${name} uses ${what} on line ${line}, which Node does not support.` };
      }
      continue;
    }
    const misnamed = misnamedIn(resolve(root, code), each);
    if (misnamed !== undefined) return { message: `${slashed(code)}/${misnamed}.` };
    const gone = `${name} is missing.`;
    if (each !== step) return { message: `${gone} Run node rumor reset ${each.number} to restore it.` };
    return { message: `${gone} Was it deleted, renamed or moved?`, reset: true };
  }
  return undefined;
}

/** The tests of a step are ours, but an editor may have saved them anew, or under another name. */
export function unreadableTests(root: string, step: Step): Trouble | undefined {
  const file = resolve(root, 'test', `${step.folder}.test.ts`);
  if (!isFile(file)) return { message: `${tellMissingFile(resolve(root), file)}.` };
  if (!isUtf16(file)) return undefined;
  return { message: `${slashed(relative(root, file))} is encoded as UTF-16 and cannot be run: save it as UTF-8.` };
}

/** The tests fail because the work is in another file. */
export function savedBeside(root: string, code: string, step: Step): Trouble | undefined {
  const sentence = tellWorkBeside(resolve(root, code), step);
  return sentence === undefined ? undefined : { message: `${slashed(code)}/${sentence}.` };
}

/** Vite would not say which file it is. */
function brokenJson(folder: string, step: Step): string | undefined {
  const files = helpersOf(folder, step).filter((file) => file.endsWith('.json') && isFile(file));
  try {
    for (const file of files) jsonIn(readFileSync(file), basename(file));
    return undefined;
  } catch (error) {
    return `imports ${(error as Error).message}`;
  }
}

function lineOf(pattern: RegExp, code: string): number {
  return code.split('\n').findIndex((text) => pattern.test(text)) + 1;
}
