/** Browsers cannot measure CPU time or interrupt a call, so the time limit becomes a budget of loop iterations. */
import { EndlessError } from '../../../src/host/failure/endless.ts';
import type * as CpuLimit from '../../../src/host/watchdog/cpu-limit.ts';

export const PATIENCE_MS = 2000;
const ITERATIONS_PER_MILLISECOND = 2500;
/** For one execution of one loop. It stops a loop that allocates in each iteration before memory runs short. */
const MAX_ITERATIONS_PER_LOOP = 300_000;
/** By this much the limits grow for a learner who says that their code is only slow. */
const PATIENT_FACTOR = 10;
let factor = 1;
let budget = Infinity;
let remaining = Infinity;

/** The compiler inserts a call to this into each of the learner's loops, with that loop's own count. */
export function countIteration(inThisLoop = 0): void {
  if (inThisLoop > factor * MAX_ITERATIONS_PER_LOOP) remaining = 0;
  if (--remaining < 0) throw new EndlessError();
}

/** Called before a node gets an event, so that a large cluster is not mistaken for an infinite loop. */
export function countCall(): void {
  if (remaining >= 0) remaining = budget;
}

export { countCall as renewTimeLimit };

export const stopIfEndless: typeof CpuLimit.stopIfEndless = (milliseconds, body) => {
  const outer = { budget, remaining };
  budget = factor * milliseconds * ITERATIONS_PER_MILLISECOND;
  remaining = budget;
  try {
    const result = body();
    // The body may have swallowed the error, or wrapped it in another.
    countIteration();
    return result;
  } catch (error) {
    throw remaining < 0 ? new EndlessError() : error;
  } finally {
    ({ budget, remaining } = outer);
  }
};

export function allowMoreTime(): void {
  factor = PATIENT_FACTOR;
}

/** Forgets a loop that was stopped outside `stopIfEndless`. */
export function resetLoopLimit(): void {
  remaining = Infinity;
}
