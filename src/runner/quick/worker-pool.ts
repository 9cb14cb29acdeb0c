import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { Step } from '../../course/content/steps.ts';
import { hearChild, reporting } from '../../host/watchdog/hear-child.ts';
import { HEARTBEAT_VARIABLE } from '../tests/heartbeat.ts';
import type { StepOutcome } from '../tests/outcome.ts';
import type { Trial } from './run-tests.ts';
import type { Answer, Request } from './worker.ts';

const MAX_WORKERS = 4;
/** The same limit as for the process that runs a learner's tests. */
const HEAP_MEGABYTES = 256;

/** A pool of processes that run step tests against many solutions. */
export class WorkerPool {
  readonly #root: string;
  readonly #free: (ChildProcess | undefined)[];
  readonly #waiting: ((child: ChildProcess | undefined) => void)[] = [];

  constructor(root: string, max = MAX_WORKERS) {
    this.#root = root;
    this.#free = Array.from({ length: Math.min(max, MAX_WORKERS, availableParallelism()) });
  }

  /** Undefined if the code exited, timed out, or failed in a way that only Vitest can report. */
  async run(step: Step, trial: Trial, env: Readonly<Record<string, string>>): Promise<StepOutcome | undefined> {
    const child = (await this.#acquire()) ?? (await this.#start());
    const answer = await this.#ask(child, { ...trial, step: step.number, env });
    const isSpent = answer?.spent ?? true;
    if (isSpent) child.kill('SIGKILL');
    this.#release(isSpent ? undefined : child);
    return answer?.outcome;
  }

  close(): void {
    for (const child of this.#free) child?.kill('SIGKILL');
  }

  async #acquire(): Promise<ChildProcess | undefined> {
    if (this.#free.length > 0) return this.#free.pop();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  #release(child: ChildProcess | undefined): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#free.push(child);
    else next(child);
  }

  async #start(): Promise<ChildProcess> {
    const child = fork(join(import.meta.dirname, 'worker.js'), [this.#root], {
      cwd: this.#root,
      env: { ...process.env, ...reporting.env, [HEARTBEAT_VARIABLE]: '1' },
      execArgv: [`--max-old-space-size=${HEAP_MEGABYTES}`],
      stdio: reporting.stdio('ignore', 'ignore', 'ignore'),
      serialization: 'advanced',
    });
    // Killing a stuck worker resolves the pending request through its exit handler.
    hearChild(child, { onJudgement: () => child.kill('SIGKILL') });
    await once(child, 'message');
    return child;
  }

  #ask(child: ChildProcess, request: Request): Promise<Answer | undefined> {
    return new Promise((resolve) => {
      const onMessage = (message: Answer | object): void => {
        if ('spent' in message) answer(message);
      };
      const answer = (given: Answer | undefined): void => {
        child.off('message', onMessage).off('exit', onExit);
        resolve(given);
      };
      const onExit = (): void => answer(undefined);
      child.on('message', onMessage).on('exit', onExit);
      child.send(request);
    });
  }
}
