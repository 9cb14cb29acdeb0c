/** `next` names the earliest task that is still running. */
export type ProgressListener = (done: number, total: number, next: string) => void;

/** Counts the parts of a `verify` run, so that a long or stalled run shows what it is waiting for. */
export class Tasks {
  readonly #running = new Set<string>();
  readonly #onProgress: ProgressListener | undefined;
  #done = 0;

  constructor(onProgress?: ProgressListener) {
    this.#onProgress = onProgress;
  }

  async track<T>(name: string, work: Promise<T>): Promise<T> {
    // The first report waits until the other tasks have been added.
    if (this.#running.size === 0) queueMicrotask(() => this.#report());
    this.#running.add(name);
    const result = await work;
    this.#running.delete(name);
    this.#done++;
    this.#report();
    return result;
  }

  #report(): void {
    const [next] = this.#running;
    if (next !== undefined) this.#onProgress?.(this.#done, this.#done + this.#running.size, next);
  }
}
