/** Longer than a learner usually reads or thinks between two saves. */
export const IDLE_MS = 10 * 60_000;

/** Tells when the learner has been away for a while, and when they are back. */
export class IdleTimer {
  isIdle = false;
  readonly #onIdle: () => void;
  readonly #onReturn: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(onIdle: () => void, onReturn: () => void) {
    this.#onIdle = onIdle;
    this.#onReturn = onReturn;
  }

  /** Call this for each save and each key. */
  touch(): void {
    if (this.isIdle) this.#onReturn();
    this.isIdle = false;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.isIdle = true;
      this.#onIdle();
    }, IDLE_MS).unref();
  }
}
