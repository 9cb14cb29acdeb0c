import type { Step } from '../../course/content/steps.ts';
import type { StepOutcome } from '../../runner/tests/outcome.ts';
import { TestRunner } from '../../runner/tests/runner.ts';
import type { Trial } from '../../runner/quick/run-tests.ts';
import { WorkerPool } from '../../runner/quick/worker-pool.ts';

/** A test run, with the environment variables for its process. */
export interface TrialRequest extends Trial {
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Runs step tests against many implementations in a pool of long-lived workers. An unexpected result is checked again
 * with watch mode's runner, which is authoritative.
 */
export class Runners {
  readonly #root: string;
  readonly #quick: WorkerPool;
  #watchRunner: Promise<TestRunner> | undefined;
  /** Serializes runs, because a `TestRunner` handles only one at a time. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(root: string, max?: number) {
    this.#root = root;
    this.#quick = new WorkerPool(root, max);
  }

  /** Returns the problems that the callback finds. A pooled run with problems is repeated in watch mode's runner. */
  async judge(step: Step, request: TrialRequest, judge: (outcome: StepOutcome) => string[]): Promise<string[]> {
    const { env, ...trial } = request;
    const outcome = await this.#quick.run(step, trial, env);
    if (outcome !== undefined && judge(outcome).length === 0) return [];
    return judge(await this.#runInWatchRunner(step, request));
  }

  /** One quick run. Undefined if the code does not load or does not return. */
  tryCode(step: Step, source: string, env: TrialRequest['env']): Promise<StepOutcome | undefined> {
    return this.#quick.run(step, { source, untilFailure: true }, env);
  }

  async close(): Promise<void> {
    this.#quick.close();
    await (await this.#watchRunner)?.close();
  }

  async #runInWatchRunner(step: Step, request: TrialRequest): Promise<StepOutcome> {
    const runner = await (this.#watchRunner ??= TestRunner.open({ root: this.#root, code: 'solutions', ahead: true }));
    const run = this.#queue.then(() => runner.run(step, request));
    this.#queue = run.catch(() => undefined);
    return run;
  }
}
