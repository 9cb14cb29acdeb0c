/** A task must stop its processes, and report nothing more, once `signal` is aborted. */
export type Task = (signal: AbortSignal) => Promise<void> | void;

/**
 * A stage starts when the stages before it have no work left. `result` is the wait for the first test result.
 * `foreground` is the rest of what the learner is waiting for, such as the picture. `background` tasks run one at a
 * time, which leaves a core free for the editor. More urgent work interrupts them, and they start over afterward.
 */
const STAGES = ['result', 'foreground', 'background'] as const;

export type Stage = (typeof STAGES)[number];

interface Entry {
  readonly stage: Stage;
  readonly task: Task;
  /** Present while the task runs. */
  run?: AbortController;
}

/** Orders all of watch mode's work on the learner's code, and cancels it when that code changes. */
export class Scheduler {
  readonly #onError: (error: unknown) => void;
  #entries: Entry[] = [];
  /** Finished tasks may have left something running, such as a listener. */
  #finished: AbortController[] = [];

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  schedule(stage: Stage, task: Task): void {
    if (stage !== 'background') this.#interruptBackground();
    this.#entries.push({ stage, task });
    this.#startReady();
  }

  /** Aborts every task that has started, and drops the waiting ones. */
  cancel(): void {
    const runs = [...this.#finished.splice(0), ...this.#entries.splice(0).map(({ run }) => run)];
    for (const run of runs) run?.abort();
  }

  #interruptBackground(): void {
    for (const entry of this.#entries.filter(({ stage }) => stage === 'background')) {
      entry.run?.abort();
      entry.run = undefined;
    }
  }

  #startReady(): void {
    const stage = STAGES.find((each) => this.#entries.some((entry) => entry.stage === each));
    const entries = this.#entries.filter((entry) => entry.stage === stage);
    for (const entry of stage === 'background' ? entries.slice(0, 1) : entries) {
      if (entry.run === undefined) void this.#run(entry);
    }
  }

  async #run(entry: Entry): Promise<void> {
    const run = new AbortController();
    entry.run = run;
    try {
      await entry.task(run.signal);
    } catch (error) {
      if (!run.signal.aborted) this.#onError(error);
    }
    if (run.signal.aborted) return;
    this.#finished.push(run);
    this.#entries = this.#entries.filter((each) => each !== entry);
    this.#startReady();
  }
}
