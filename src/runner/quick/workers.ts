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

const MOST_WORKERS = 4;
/** As much as a child has that runs the tests for a learner. */
const MEGABYTES_OF_HEAP = 256;

/** A few processes that run the tests of steps against one solution after the other. */
export class Workers {
  readonly #root: string;
  readonly #free: (ChildProcess | undefined)[];
  readonly #waiting: ((child: ChildProcess | undefined) => void)[] = [];

  constructor(root: string, most = MOST_WORKERS) {
    this.#root = root;
    this.#free = Array.from({ length: Math.min(most, MOST_WORKERS, availableParallelism()) });
  }

  /** Undefined where the code ended the process, never came back, or did what only Vitest has words for. */
  async run(step: Step, trial: Trial, env: Readonly<Record<string, string>>): Promise<StepOutcome | undefined> {
    const child = (await this.#take()) ?? (await this.#start());
    const answer = await this.#ask(child, { ...trial, step: step.number, env });
    const isSpent = answer?.spent ?? true;
    if (isSpent) child.kill('SIGKILL');
    this.#giveBack(isSpent ? undefined : child);
    return answer?.outcome;
  }

  close(): void {
    for (const child of this.#free) child?.kill('SIGKILL');
  }

  async #take(): Promise<ChildProcess | undefined> {
    if (this.#free.length > 0) return this.#free.pop();
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  #giveBack(child: ChildProcess | undefined): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#free.push(child);
    else next(child);
  }

  async #start(): Promise<ChildProcess> {
    const child = fork(join(import.meta.dirname, 'worker.js'), [this.#root], {
      cwd: this.#root,
      env: { ...process.env, ...reporting.env, [HEARTBEAT_VARIABLE]: '1' },
      execArgv: [`--max-old-space-size=${MEGABYTES_OF_HEAP}`],
      stdio: reporting.stdio('ignore', 'ignore', 'ignore'),
      serialization: 'advanced',
    });
    // Then whoever waits for its answer hears that it has died.
    hearChild(child, { onJudgement: () => child.kill('SIGKILL') });
    await once(child, 'message');
    return child;
  }

  #ask(child: ChildProcess, request: Request): Promise<Answer | undefined> {
    return new Promise((resolve) => {
      const hear = (message: Answer | object): void => {
        if ('spent' in message) answer(message);
      };
      const answer = (given: Answer | undefined): void => {
        child.off('message', hear).off('exit', died);
        resolve(given);
      };
      const died = (): void => answer(undefined);
      child.on('message', hear).on('exit', died);
      child.send(request);
    });
  }
}
