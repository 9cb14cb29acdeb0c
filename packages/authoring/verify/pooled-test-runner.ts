import { availableParallelism } from 'node:os';
import type { Step } from '../../../src/course/content/step.ts';
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../src/runner/tests/runner.ts';
import type { WarmProcess } from '../../../src/runner/jobs/warm-process.ts';
import { createTestProcess, runQuickly } from '../../../src/runner/quick/run-quickly.ts';
import type { Trial } from '../../../src/runner/quick/run-tests.ts';

const MAX_WORKERS = 4;

/** A test run, with the environment variables for its process. */
export interface TrialRequest extends Trial {
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Runs step tests against many implementations in a pool of warm processes. An unexpected result is checked again in
 * Vitest, which is authoritative.
 */
export class Runners {
  readonly #root: string;
  readonly #processes: readonly WarmProcess[];
  readonly #free: WarmProcess[];
  readonly #waiting: ((warm: WarmProcess) => void)[] = [];
  #vitestRunner: Promise<TestRunner> | undefined;
  /** Serializes runs, because a `TestRunner` handles only one at a time. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(root: string, max = MAX_WORKERS) {
    this.#root = root;
    const length = Math.min(max, MAX_WORKERS, availableParallelism());
    this.#processes = Array.from({ length }, createTestProcess);
    this.#free = [...this.#processes];
  }

  /** Returns the problems that the callback finds. A pooled run with problems is repeated in Vitest. */
  async judge(step: Step, request: TrialRequest, judge: (outcome: StepOutcome) => string[]): Promise<string[]> {
    const outcome = await this.runQuickly(step, request);
    if (outcome !== undefined && judge(outcome).length === 0) return [];
    return judge(await this.#runInVitest(step, request));
  }

  async close(): Promise<void> {
    this.#waiting.length = 0;
    for (const warm of this.#processes) warm.close();
    await (await this.#vitestRunner)?.close();
  }

  /** Undefined if the code exited, timed out, or failed in a way that only Vitest can report. */
  async runQuickly(step: Step, request: TrialRequest): Promise<StepOutcome | undefined> {
    const warm = this.#free.pop() ?? (await new Promise<WarmProcess>((resolve) => this.#waiting.push(resolve)));
    const result = await runQuickly({ ...request, root: this.#root, code: 'solutions', step: step.number }, { warm });
    const next = this.#waiting.shift();
    if (next === undefined) this.#free.push(warm);
    else next(warm);
    return result?.ending === undefined && result?.trouble === undefined ? result : undefined;
  }

  async #runInVitest(step: Step, request: TrialRequest): Promise<StepOutcome> {
    const runner = await (this.#vitestRunner ??= TestRunner.open({ root: this.#root, code: 'solutions' }));
    const run = this.#queue.then(() => runner.run(step, request));
    this.#queue = run.catch(() => undefined);
    return run;
  }
}
