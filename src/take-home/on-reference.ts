import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from '../course/copy-folder.ts';
import { makeFolder } from '../course/make-folder.ts';
import { hasSolutions, solutionOf } from '../course/material.ts';
import { removeFolder } from '../course/remove-folder.ts';
import { replaceFile } from '../course/replace-file.ts';
import { fileOf, STEPS, type Step } from '../course/steps.ts';
import { testSteps } from '../learner/progress/test-steps.ts';
import { isDone } from '../verdict/outcome.ts';
import type { SecondOpinion } from '../verdict/runner.ts';

/** Does a step pass in the repository, where the reference stands in for the earlier steps that are not in `own`? */
export async function passesOnReference(
  root: string,
  step: Step,
  own: ReadonlySet<number>,
  graderOf: (code: string) => SecondOpinion | undefined,
): Promise<boolean> {
  const taken = STEPS.filter(({ number }) => number < step.number && !own.has(number));
  if (taken.length === 0 || !hasSolutions(root, step.number - 1)) return false;
  makeFolder(join(root, '.workshop'));
  const folder = mkdtempSync(join(root, '.workshop', 'take-home-'));
  try {
    copyFolder(join(root, 'steps'), folder);
    for (const each of taken) replaceFile(join(folder, fileOf(each)), solutionOf(root, each));
    let passes = false;
    for await (const [, outcome] of testSteps(root, folder, [step], graderOf(folder))) passes = isDone(outcome);
    return passes;
  } finally {
    removeFolder(folder);
  }
}
