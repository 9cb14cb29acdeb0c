import { isDone, required, type StepOutcome } from '../../runner/tests/outcome.ts';

/** The score of a step that does not load. */
export const DOES_NOT_RUN = -1;
/** The least score of a step that is done. No step has this many tests. */
export const DONE = 1000;
/** The score of a step that passes its further tasks too. */
export const PERFECT = Number.POSITIVE_INFINITY;

/** How far a step is, as a number, so that two versions of it can be compared. */
export function scoreOf(outcome: StepOutcome): number {
  const { tests, trouble } = outcome;
  if (isDone(outcome)) {
    return tests.every(({ passed }) => passed) ? PERFECT : DONE + tests.filter(({ passed }) => passed).length;
  }
  const count = required(outcome).filter(({ passed }) => passed).length;
  return count === 0 && trouble !== undefined && !trouble.stopped ? DOES_NOT_RUN : count;
}
