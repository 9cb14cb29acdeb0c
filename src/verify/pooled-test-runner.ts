import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Step } from '../course/content/steps.ts';
import type { StepOutcome } from '../runner/tests/outcome.ts';
import { TestRunner } from '../runner/tests/runner.ts';
import type { Trial } from '../runner/quick/run-tests.ts';
import type { Answer, Request } from '../runner/quick/worker.ts';
import { superviseProgram } from '../runner/jobs/run-job.ts';
import type { Supervisor } from '../runner/supervisor.ts';
import { HEARTBEAT_VARIABLE } from '../runner/tests/heartbeat.ts';

const WORKER = join(import.meta.dirname, '..', 'runner', 'quick', 'worker.ts');
const MAX_WORKERS = 4;
/** The same limit as for the process that runs a learner's tests. */
const HEAP_MEGABYTES = 256;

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
  readonly #supervisor: Supervisor;
  readonly #waiting: (() => void)[] = [];
  /** Negative while runs are waiting. */
  #freeWorkers: number;
  #watchRunner: Promise<TestRunner> | undefined;
  /** Serializes runs, because a `TestRunner` handles only one at a time. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(root: string, max = MAX_WORKERS) {
    this.#root = root;
    this.#freeWorkers = Math.min(max, MAX_WORKERS, availableParallelism());
    this.#supervisor = superviseProgram(WORKER, {
      args: [root],
      env: { [HEARTBEAT_VARIABLE]: '1' },
      heapMegabytes: HEAP_MEGABYTES,
    });
  }

  /** Returns the problems that the callback finds. A pooled run with problems is repeated in watch mode's runner. */
  async judge(step: Step, request: TrialRequest, judge: (outcome: StepOutcome) => string[]): Promise<string[]> {
    const outcome = await this.runQuickly(step, request);
    if (outcome !== undefined && judge(outcome).length === 0) return [];
    return judge(await this.#runInWatchRunner(step, request));
  }

  async close(): Promise<void> {
    this.#waiting.length = 0;
    this.#supervisor.close();
    await (await this.#watchRunner)?.close();
  }

  /** Undefined if the code exited, timed out, or failed in a way that only Vitest can report. */
  async runQuickly(step: Step, request: TrialRequest): Promise<StepOutcome | undefined> {
    this.#freeWorkers--;
    if (this.#freeWorkers < 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    const child = this.#supervisor.take();
    const { outcome, spent } = await new Promise<Answer>((resolve) => {
      child.watch({
        onMessage(message: Answer | object) {
          if ('spent' in message) resolve(message);
        },
        onExit: () => resolve({ spent: true }),
      });
      child.send({ ...request, step: step.number } satisfies Request);
    });
    if (spent) child.kill();
    else this.#supervisor.reuse(child);
    this.#freeWorkers++;
    this.#waiting.shift()?.();
    return outcome;
  }

  async #runInWatchRunner(step: Step, request: TrialRequest): Promise<StepOutcome> {
    const runner = await (this.#watchRunner ??= TestRunner.open({ root: this.#root, code: 'solutions', ahead: true }));
    const run = this.#queue.then(() => runner.run(step, request));
    this.#queue = run.catch(() => undefined);
    return run;
  }
}
