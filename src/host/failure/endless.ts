import { describeLimit, timeoutCause } from './describe.ts';
import type { Failure } from './failure.ts';

/** Step code was stopped, because it did not return. */
export class EndlessError extends Error {
  override readonly name = 'EndlessError';
  readonly because: string;
  /** How much the code printed meanwhile. */
  readonly printed: number;
  /** Undefined in the browser edition. */
  readonly failure: Failure | undefined;
  /** Whether one call is known to be the cause, which only a count of loop iterations can tell. */
  readonly isSingleCall: boolean;

  /** @param milliseconds the limit on CPU time. The browser edition has none, and counts loop iterations instead. */
  constructor(milliseconds?: number, printed = 0) {
    const failure =
      milliseconds === undefined ? undefined : ({ kind: 'timeout', limit: seconds(milliseconds), printed } as const);
    super(`${failure ? describeLimit(failure) : 'did not return after too many loop iterations'} and was stopped`);
    this.failure = failure;
    this.printed = printed;
    this.because = timeoutCause(printed);
    this.isSingleCall = failure === undefined;
  }
}

export function seconds(milliseconds: number): string {
  return `${Math.round(milliseconds / 100) / 10} s`;
}
