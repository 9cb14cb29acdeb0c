/** Reads a run from a command line in the terminal, where its code and its scenario file are on disk. */
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import type { Arguments } from '../../platform/arguments.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { UsageError } from '../../platform/refusal.ts';
import { parse } from '../../terminal/usage.ts';
import { codeFolder } from '../source/code-folder.ts';
import { needsDemo } from '../source/edition.ts';
import { suggestSimilarFile } from '../source/misplaced-files.ts';
import { jsonIn } from '../source/read-json.ts';
import { LEVEL_FLAGS, LIAR_FOLDER, readRun, RUN_FLAGS, type WantedRun } from './wanted-run.ts';

export function wantedRun(args: Arguments, code: string, { allowRecorded = false } = {}): WantedRun {
  return readRun(args, {
    readScenario,
    folderOf(step) {
      // A student edition has recordings of the required steps only.
      const mayBeRecorded = allowRecorded && step.optional !== true && code === 'solutions';
      return mayBeRecorded && needsDemo(join(ROOT, code), step) ? join(ROOT, code) : codeFolder(code, step);
    },
    isPuzzle: (folder, scenario) =>
      resolve(ROOT, scenario).startsWith(join(ROOT, 'incidents') + sep) || folder === join(ROOT, LIAR_FOLDER),
  });
}

/** The run that `node rumor play` shows for these arguments. */
export function runForArguments(words: readonly string[], code = 'solutions'): WantedRun {
  const args = parse({ name: 'play', flags: { ...RUN_FLAGS, ...LEVEL_FLAGS } }, words);
  return wantedRun(args, code, { allowRecorded: true });
}

export function readScenario(file: string): unknown {
  let bytes: Buffer;
  try {
    // A replay that a message names is in the workshop's folder, wherever the command is typed.
    bytes = readFileSync([resolve(file), join(ROOT, file)].find((path) => existsSync(path)) ?? file);
  } catch {
    throw new UsageError(`--scenario ${file}: ${suggestSimilarFile(file) ?? 'the file cannot be read'}`);
  }
  return jsonIn(bytes, `--scenario ${file}`);
}
