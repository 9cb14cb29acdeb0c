/** Browsers cannot measure CPU time or interrupt a call, so the time limit becomes a budget of loop iterations. */
import { whyEndless } from '../../src/host/failure/describe.ts';
import type * as CpuLimit from '../../src/host/watchdog/cpu-limit.ts';

const ITERATIONS_PER_MILLISECOND = 2500;
let remaining = Infinity;

export class EndlessError extends Error {
  override readonly name = 'EndlessError';
  override readonly message = 'did not return after millions of loop iterations and was stopped';
  readonly because = whyEndless(0);
}

/** The compiler inserts a call to this into each of the learner's loops. */
export function countIteration(): void {
  if (--remaining < 0) throw new EndlessError();
}

export const stopIfEndless: typeof CpuLimit.stopIfEndless = (milliseconds, body) => {
  const outer = remaining;
  remaining = milliseconds * ITERATIONS_PER_MILLISECOND;
  try {
    const result = body();
    // The body may have swallowed the error, or wrapped it in another.
    countIteration();
    return result;
  } catch (error) {
    throw remaining < 0 ? new EndlessError() : error;
  } finally {
    remaining = outer;
  }
};
