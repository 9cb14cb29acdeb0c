/** A learner's own tests are the test files in a step's folder and its subfolders, including the examples. */
import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { filesIn } from '../content/material.ts';
import type { Step } from '../content/step.ts';
import { helpersOf, isFile } from './imported-files.ts';
import { isOwnTest } from './test-names.ts';
import { checksum } from '../../platform/fs/checksum.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { editionChecksums, releaseFiles } from './file-lists.ts';

export const EXAMPLES_FILE = 'examples.test.ts';

/** The paths of a step's test files, from its folder. `code` is a folder like `steps`. */
export function ownTestsOf(code: string, step: Step): string[] {
  return testsBelow(resolve(code, step.folder));
}

function testsBelow(folder: string): string[] {
  return filesIn(folder, '.').flatMap((name) => {
    const path = join(folder, name);
    if (name.startsWith('.') || name === 'node_modules') return [];
    const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
    if (isFolder) return testsBelow(path).map((file) => `${name}/${file}`);
    return isOwnTest(name) && isFile(path) ? [name] : [];
  });
}

/** Whether the learner has added a test file to the step, or changed its examples. */
export function hasOwnTests(root: string, code: string, step: Step): boolean {
  const folder = resolve(root, code);
  return ownTestsOf(folder, step).some((name) => {
    const sum = checksum(Buffer.from(readIfThere(join(folder, step.folder, name)) ?? ''));
    return ![releaseFiles, editionChecksums].some((list) => list(root).get(`steps/${step.folder}/${name}`) === sum);
  });
}

/** The absolute paths of a step's test files, and of the helpers that they import. */
export function ownTestSources(code: string, step: Step): string[] {
  return ownTestsOf(code, step).flatMap((file) => [
    resolve(code, step.folder, file),
    ...helpersOf(code, { ...step, file }),
  ]);
}
