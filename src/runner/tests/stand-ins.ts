import type { SoFar } from '../../course/source/partial-step.ts';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { isWaiting, required, type StepOutcome, type TestOutcome } from './outcome.ts';

/**
 * What became of the tests while the reference stood in for open gaps. The further tasks are its doing then,
 * and a line of it is none that the learner could look at.
 */
export function withStandIns(outcome: StepOutcome, { gaps, open }: SoFar): StepOutcome {
  const file = fileOf(ALL_STEPS[outcome.step - 1]!);
  const tests = required(outcome).map((test): TestOutcome => {
    const { place } = test;
    const standsIn = open.find(({ line }) => place?.file.endsWith(file) === true && line === place.line);
    if (standsIn === undefined || standsIn.isWithheld || isWaiting({ gaps, open }, test)) return test;
    const why = `Thrown by the reference solution for ${standsIn.name}. Does it need state that your code has not set?`;
    return { ...test, place: undefined, message: `${test.message ?? ''}\n${why}` };
  });
  return { ...outcome, tests, gaps: { gaps, open } };
}
