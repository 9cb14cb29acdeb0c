import { hasSolutions } from '../../../src/course/content/material.ts';
import { isBefore, STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { testSteps } from '../../../src/learner/progress/test-steps.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import type { SecondOpinionFor } from '../../../src/runner/tests/runner.ts';
import { inCopyOfSteps } from '../../../src/course/source/workspace.ts';

/** Does a step pass in the repository, where the reference stands in for the earlier steps that are not in `own`? */
export async function passesOnReference(
  root: string,
  step: Step,
  own: ReadonlySet<number>,
  secondOpinion?: SecondOpinionFor,
): Promise<boolean> {
  const taken = STEPS.filter(({ number }) => isBefore(number, step.number) && !own.has(number));
  if (taken.length === 0 || !hasSolutions(root, taken.at(-1)!.number)) return false;
  return inCopyOfSteps(root, taken, async (folder) => {
    let passes = false;
    for await (const [, outcome] of testSteps(root, folder, [step], await secondOpinion?.(folder)))
      passes = isDone(outcome);
    return passes;
  });
}
