/** A member's timers, which are canceled together when it stops. Delays are in milliseconds. */
export class Timers {
  readonly #pending = new Set<NodeJS.Timeout>();
  #isStopped = false;

  /** Returns a function that cancels the timer. */
  after(delay: number, callback: () => void): () => void {
    if (this.#isStopped) return () => {};
    const timer = setTimeout(() => {
      this.#pending.delete(timer);
      callback();
    }, delay);
    this.#pending.add(timer);
    return () => {
      this.#pending.delete(timer);
      clearTimeout(timer);
    };
  }

  every(interval: number, callback: () => void): void {
    this.after(interval, () => {
      this.every(interval, callback);
      callback();
    });
  }

  stop(): void {
    this.#isStopped = true;
    for (const timer of this.#pending) clearTimeout(timer);
    this.#pending.clear();
  }
}

const POLL_INTERVAL = 10;

function sleep(delay: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, delay));
}

/** Resolves when the condition holds or the timeout expires. It never reads the wall clock, which can jump. */
export async function waitUntil(condition: () => boolean, timeout: number): Promise<void> {
  for (let waited = 0; waited < timeout && !condition(); waited += POLL_INTERVAL) await sleep(POLL_INTERVAL);
}

/** Resolves to undefined if the promise has not settled in time. */
export function withTimeout<T>(promise: Promise<T>, timeout: number): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(undefined), timeout);
    promise.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
