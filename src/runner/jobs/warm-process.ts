import type { Child, Supervisor } from '../supervisor.ts';

/** About what it costs to start another process and load the tests into it. */
export const WAIT_FOR_WARM_MS = 300;

/** Lends one long-lived process to one job after another, so that a job starts with its code compiled and optimized. */
export class WarmProcess {
  readonly #supervisor: Supervisor;
  readonly #waitMs: number | undefined;
  /** For each process that a job has, whether it may be used again. */
  readonly #lent = new Map<Child, boolean>();
  readonly #waiting = new Set<() => void>();
  #idle: Child | undefined;
  #isClosed = false;

  /** @param waitMs how long a job waits for the one before it until it gets a second process, if ever */
  constructor(supervisor: Supervisor, waitMs?: number) {
    this.#supervisor = supervisor;
    this.#waitMs = waitMs;
  }

  /** Starts the process before its first job. */
  start(): void {
    this.#idle ??= this.#supervisor.start();
  }

  /** Resolves to undefined if `signal` is aborted first. Pass the process to `release` when its job has ended. */
  take(signal?: AbortSignal): Promise<Child | undefined> {
    if (signal?.aborted === true) return Promise.resolve(undefined);
    if (this.#lent.size === 0 || this.#idle?.isAlive === true) return Promise.resolve(this.#lend());
    return new Promise((resolve) => {
      const finish = (child?: Child): void => {
        clearTimeout(timer);
        this.#waiting.delete(grant);
        signal?.removeEventListener('abort', giveUp);
        resolve(child);
      };
      const grant = (): void => finish(this.#lend());
      const giveUp = (): void => finish();
      const timer = this.#waitMs === undefined ? undefined : setTimeout(grant, this.#waitMs);
      this.#waiting.add(grant);
      signal?.addEventListener('abort', giveUp);
    });
  }

  /** A process that is not ready for another job ends by itself, or has ended. */
  release(child: Child, isReady: boolean): void {
    if (!this.#lent.has(child)) return;
    const isWanted = this.#lent.get(child) === true && !this.#isClosed && this.#idle?.isAlive !== true;
    this.#lent.delete(child);
    if (isReady && isWanted) {
      child.stopWatchdog();
      this.#idle = child;
    } else if (isReady) child.kill();
    const [next] = this.#waiting;
    next?.();
  }

  /** Call this when files that the process keeps loaded have changed. The next job starts a new one. */
  discard(): void {
    this.#idle?.kill();
    this.#idle = undefined;
    for (const child of this.#lent.keys()) this.#lent.set(child, false);
  }

  /** A job that is running may finish. */
  close(): void {
    this.#isClosed = true;
    this.discard();
  }

  #lend(): Child {
    const child = this.#idle?.isAlive === true ? this.#idle : this.#supervisor.start();
    this.#idle = undefined;
    this.#lent.set(child, true);
    return child;
  }
}
