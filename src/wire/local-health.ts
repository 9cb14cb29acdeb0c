import type { Clock } from './transport.ts';

/** In milliseconds. */
const MAX_LATENESS = 250;
const RECOVERY_TIME = 5_000;

/** A clock that notices when its timers fire late, which means that this process is starved or was suspended. */
export class LocalHealth implements Clock {
  readonly #clock: Clock;
  #lastStall = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  isDegraded(): boolean {
    return this.now() - this.#lastStall < RECOVERY_TIME;
  }

  now(): number {
    return this.#clock.now();
  }

  after(milliseconds: number, then: () => void): () => void {
    const due = this.now() + milliseconds;
    return this.#clock.after(milliseconds, () => {
      if (this.now() - due > MAX_LATENESS) this.#lastStall = this.now();
      then();
    });
  }
}
