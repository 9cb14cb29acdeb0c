import { fork, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { ALL_STEPS } from '../../../course/content/steps.ts';
import { mistakesOf } from '../../../course/content/variants.ts';
import { inScratchFolder, writeSteps } from '../../../course/source/workspace.ts';

/** Stands between the outputs of two commands. No command prints it. */
const END = '\u001e end of output \u001e';

/** Prints what commands print to somebody without colours. One process does it, one command after the other. */
export class Printer {
  readonly #root: string;
  #child: ChildProcess | undefined;
  #before: Promise<unknown> = Promise.resolve();
  /** What several documents quote is printed once. */
  readonly #printed = new Map<string, Promise<string>>();

  constructor(root: string) {
    this.#root = root;
  }

  print(argv: readonly string[]): Promise<string> {
    const key = JSON.stringify(argv);
    const known = this.#printed.get(key);
    if (known !== undefined) return known;
    const printed = this.#before.then(() => this.#run(argv));
    this.#before = printed.catch(() => undefined);
    this.#printed.set(key, printed);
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
      const ended = (code: number | null): void =>
        reject(new Error(`node rumor ${argv.join(' ')} ended its process with exit code ${code}`));
      const read = (data: string): void => {
        text += data;
        if (!text.endsWith(END)) return;
        child.stdout!.off('data', read);
        child.off('exit', ended);
        resolve(text.slice(0, -END.length));
      };
      child.stdout!.on('data', read);
      child.on('exit', ended);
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
