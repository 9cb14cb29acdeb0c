import { fork, type ChildProcess } from 'node:child_process';
import { on, once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Refusal } from '../../../../src/platform/refusal.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { inScratchFolder, writeSteps } from '../../../../src/course/source/workspace.ts';

/** Delimits the output of each command. No command prints it. */
const END = '\u001e end of output \u001e';
const LIMIT_MINUTES = 4;

class QuoteError extends Refusal {
  override readonly name = 'QuoteError';
}

/** Captures the uncolored output of CLI commands, which run sequentially in one child process. */
export class Printer {
  readonly #root: string;
  readonly #env: NodeJS.ProcessEnv;
  #child: ChildProcess | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  /** A command runs only once, even if several documents quote it. */
  readonly #cache = new Map<string, Promise<string>>();

  /** @param env further variables for the commands */
  constructor(root: string, env: NodeJS.ProcessEnv = {}) {
    this.#root = root;
    this.#env = env;
  }

  print(argv: readonly string[]): Promise<string> {
    const key = JSON.stringify(argv);
    const cached = this.#cache.get(key);
    if (cached !== undefined) return cached;
    const printed = this.#queue.then(() => this.#run(argv));
    this.#queue = printed.catch(() => undefined);
    this.#cache.set(key, printed);
    return printed;
  }

  /** Runs the command on the known mistake with this title. */
  async printWithMistake(argv: readonly string[], title: string): Promise<string> {
    for (const step of ALL_STEPS) {
      const source = mistakesOf(this.#root, step).find(({ names }) => names.includes(title))?.source;
      if (source === undefined) continue;
      return inScratchFolder(this.#root, (folder) => {
        writeSteps(this.#root, folder, step, source);
        return this.print([...argv, '--code', folder]);
      });
    }
    return `test/mistakes has no mistake titled ${title}`;
  }

  close(): void {
    this.#child?.kill('SIGKILL');
  }

  async #run(argv: readonly string[]): Promise<string> {
    const child = (this.#child ??= this.#start());
    const command = `node rumor ${argv.join(' ')}`;
    const listening = new AbortController();
    const { signal } = listening;
    const output = async (): Promise<string> => {
      let text = '';
      for await (const [data] of on(child.stdout!, 'data', { signal })) {
        text += data;
        if (text.includes(END)) break;
      }
      return text.slice(0, text.indexOf(END));
    };
    const failure = Promise.race([
      once(child, 'exit', { signal }).then(([code]) => `ended its process with exit code ${code}`),
      sleep(LIMIT_MINUTES * 60_000, `did not finish within ${LIMIT_MINUTES} minutes`, { signal }),
    ]).then((why): never => {
      throw new QuoteError(`${command}, which a page quotes, ${why}`);
    });
    child.send(argv, () => undefined);
    return Promise.race([output(), failure]).finally(() => listening.abort());
  }

  #start(): ChildProcess {
    const env: NodeJS.ProcessEnv = { ...process.env, ...this.#env, NO_COLOR: '1' };
    for (const name of ['FORCE_COLOR', 'ACCESSIBLE', 'VITEST']) delete env[name];
    const file = join(import.meta.dirname, 'print-commands.js');
    const child = fork(file, [this.#root, END], {
      cwd: this.#root,
      env,
      execArgv: [],
      stdio: ['ignore', 'pipe', 'ignore', 'ipc'],
    });
    child.stdout!.setEncoding('utf8');
    return child;
  }
}
