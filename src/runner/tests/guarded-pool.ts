import { basename } from 'node:path';
import type { PoolOptions, PoolRunnerInitializer, WorkerRequest } from 'vitest/node';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import { ended } from './explain.ts';
import { GuardedWorker, superviseVitest, type Ending } from './guarded-worker.ts';
import { HEARTBEAT_VARIABLE } from './heartbeat.ts';
import { SKIP_OPEN_BONUS_VARIABLE } from './outcome.ts';

/** What the children of the pool must find in their environment. */
export const guardedEnv = { [HEARTBEAT_VARIABLE]: '1', [SKIP_OPEN_BONUS_VARIABLE]: '1' };

/**
 * For who starts Vitest by hand, or its pages, instead of our commands: each file of tests runs in a
 * child that is stopped when code does not come back. Vitest reports what is told here as an error.
 */
export function guardedPool(folder: string): PoolRunnerInitializer {
  return { name: 'rumor-has-it', createPoolWorker: (pool) => new ReportingWorker(pool, folder) };
}

class ReportingWorker extends GuardedWorker {
  #file = 'the code';
  readonly #folder: string;

  constructor(pool: PoolOptions, folder: string) {
    super(() => superviseVitest(pool).start());
    this.on('ending', (ending: Ending) => this.reply('testfileFinished', new Error(ended(ending, this.#file))));
    this.#folder = folder;
  }

  override send(message: WorkerRequest): void {
    if (message.type === 'run') this.#file = this.#nameOf(message.context.files[0]?.filepath ?? '');
    // Vitest itself forwards `console`. This is what bypassed it.
    if (message.type === 'stop' && this.printed !== '') process.stdout.write(this.printed);
    super.send(message);
  }

  #nameOf(test: string): string {
    const step = ALL_STEPS.find(({ folder }) => basename(test).startsWith(folder));
    return step === undefined ? 'the code' : `${this.#folder}/${fileOf(step)}`;
  }
}
