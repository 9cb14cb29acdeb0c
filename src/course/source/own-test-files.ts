/** A learner's own tests are the `*.test.ts` files in a step's folder, including the examples. */
import { resolve } from 'node:path';
import { filesIn } from '../content/material.ts';
import type { Step } from '../content/steps.ts';
import { helpersOf, isFile, isOwnTest } from './imported-files.ts';

export const EXAMPLES_FILE = 'examples.test.ts';

/** Under Vitest, each step's `createNode` has its step number in the property `Symbol.for(STEP_TAG)`. */
export const STEP_TAG = 'rumor-has-it:step';

/** The names of a step's test files. `code` is a folder like `steps`. */
export function ownTestsOf(code: string, step: Step): string[] {
  return filesIn(code, step.folder).filter(
    (name) => isOwnTest(name) && !name.startsWith('.') && isFile(resolve(code, step.folder, name)),
  );
}

/** The absolute paths of a step's test files, and of the helpers that they import. */
export function ownTestSources(code: string, step: Step): string[] {
  return ownTestsOf(code, step).flatMap((file) => [
    resolve(code, step.folder, file),
    ...helpersOf(code, { ...step, file }),
  ]);
}
