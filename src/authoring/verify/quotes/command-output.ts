import { fork, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { ALL_STEPS } from '../../../course/content/steps.ts';
import { mistakesOf } from '../../../course/content/variants.ts';
import { inScratchFolder, writeSteps } from '../../../course/source/workspace.ts';

/** Delimits the output of each command. No command prints it. */
const END = '\u001e end of output \u001e';

/** Captures the uncolored output of CLI commands, which run sequentially in one child process. */
export class Printer {
  readonly #root: string;
  #child: ChildProcess | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  /** A command runs only once, even if several documents quote it. */
  readonly #cache = new Map<string, Promise<string>>();

  constructor(root: string) {
    this.#root = root;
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
    this.#child?.kill();
  }

  #run(argv: readonly string[]): Promise<string> {
    const child = (this.#child ??= this.#start());
    return new Promise((resolve, reject) => {
      let text = '';
      const onExit = (code: number | null): void =>
        reject(new Error(`node rumor ${argv.join(' ')} ended its process with exit code ${code}`));
      const read = (data: string): void => {
        text += data;
        if (!text.endsWith(END)) return;
        child.stdout!.off('data', read);
        child.off('exit', onExit);
        resolve(text.slice(0, -END.length));
      };
      child.stdout!.on('data', read);
      child.on('exit', onExit);
      child.send(argv, (error) => error && reject(error));
    });
  }

  #start(): ChildProcess {
    const env: NodeJS.ProcessEnv = { ...process.env, NO_COLOR: '1' };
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
