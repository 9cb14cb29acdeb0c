import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { record, type GrowthListener, type RecordedRun } from '../../runner/recording/record.ts';
import type { Recording } from '../../recording/recording.ts';

interface Entry {
  readonly run: Promise<RecordedRun>;
  readonly growth: { latest?: Recording; readonly listeners: GrowthListener[] };
}

/** Caches the runs recorded since the last save, because the same request and code give the same recording. */
export class Recordings {
  readonly #record: typeof record;
  readonly #cache = new Map<string, Entry>();
  /** Callers share a recording, so none of them may abort it. */
  #running = new AbortController();

  constructor(make = record) {
    this.#record = make;
  }

  /** `onGrowth` first gets the rounds that an earlier call has already recorded. */
  of(request: RunRequest, onBusy?: () => void, onGrowth?: GrowthListener): Promise<RecordedRun> {
    const key = JSON.stringify(request);
    if (!this.#cache.has(key)) this.#cache.set(key, this.#start(request, onBusy));
    const { run, growth } = this.#cache.get(key)!;
    if (onGrowth !== undefined) growth.listeners.push(onGrowth);
    if (growth.latest !== undefined) onGrowth?.(growth.latest);
    return run;
  }

  #start(request: RunRequest, onBusy?: () => void): Entry {
    const growth: Entry['growth'] = { listeners: [] };
    const run = this.#record(request, onBusy, this.#running.signal, (recording) => {
      growth.latest = recording;
      for (const listener of growth.listeners) listener(recording);
    });
    return { run, growth };
  }

  /** Call this when the code has changed. It aborts the unfinished recordings. */
  forget(): void {
    this.#running.abort();
    this.#running = new AbortController();
    this.#cache.clear();
  }
}
