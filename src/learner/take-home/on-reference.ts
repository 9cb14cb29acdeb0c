import { hasSolutions } from '../../course/content/material.ts';
import { isBefore, STEPS } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { testSteps } from '../progress/test-steps.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import type { SecondOpinion } from '../../runner/tests/runner.ts';
import { inCopyOfSteps } from '../../course/source/workspace.ts';

/** Does a step pass in the repository, where the reference stands in for the earlier steps that are not in `own`? */
export async function passesOnReference(
  root: string,
  step: Step,
  own: ReadonlySet<number>,
  graderOf: (code: string) => SecondOpinion | undefined,
): Promise<boolean> {
  const taken = STEPS.filter(({ number }) => isBefore(number, step.number) && !own.has(number));
  if (taken.length === 0 || !hasSolutions(root, taken.at(-1)!.number)) return false;
  return inCopyOfSteps(root, taken, async (folder) => {
    let passes = false;
    for await (const [, outcome] of testSteps(root, folder, [step], graderOf(folder))) passes = isDone(outcome);
    return passes;
  });
}
