export const STILL_RUNNING = 'The demonstration is still running. Press again to end it early.';
const EXPIRES_AFTER_MS = 4_000;
/** A double press is faster than this. */
const MIN_INTERVAL_MS = 700;

/** Ending a demonstration early takes two deliberate presses. */
export class Confirmation {
  #firstPressAt = -Infinity;

  isPending(now: number): boolean {
    return now - this.#firstPressAt < EXPIRES_AFTER_MS;
  }

  /** Returns whether this press confirms an earlier one. */
  press(now: number): boolean {
    if (this.isPending(now)) return now - this.#firstPressAt >= MIN_INTERVAL_MS;
    this.#firstPressAt = now;
    return false;
  }
}
