import { hasSolutions } from '../course/material.ts';
import { STEPS, type Step } from '../course/steps.ts';
import { testSteps } from '../learner/progress/test-steps.ts';
import { inCopyOfSteps } from '../learner/progress/trial.ts';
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
  return inCopyOfSteps(root, taken, async (folder) => {
    let passes = false;
    for await (const [, outcome] of testSteps(root, folder, [step], graderOf(folder))) passes = isDone(outcome);
    return passes;
  });
}
