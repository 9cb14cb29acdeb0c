import type { PartialStep } from '../../course/source/partial-step.ts';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { isWaiting, required, type StepOutcome, type TestOutcome } from './outcome.ts';
import { lostMethod } from '../../course/source/lost-import.ts';

/**
 * Adjusts the results of a run in which the reference solution filled the open gaps. Drops bonus tests, which the
 * reference would pass for the learner, and error locations in code that the learner cannot see.
 */
export function partialOutcome(outcome: StepOutcome, { gaps, open }: PartialStep): StepOutcome {
  const file = fileOf(ALL_STEPS[outcome.step - 1]!);
  const tests = required(outcome).map((test): TestOutcome => {
    const { place } = test;
    const filled = open.find(({ line }) => place?.file.endsWith(file) === true && line === place.line);
    if (filled === undefined || filled.isWithheld || isWaiting({ gaps, open }, test)) return test;
    if (lostMethod(test.message ?? '').length > 0) return { ...test, place: undefined };
    const why = `Thrown by the reference solution for ${filled.name}. Does it need state that your code has not set?`;
    return { ...test, place: undefined, message: `${test.message ?? ''}\n${why}` };
  });
  return { ...outcome, tests, gaps: { gaps, open } };
}
