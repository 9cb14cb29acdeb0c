import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import type { Files } from '../archives.ts';
import { withFirstGap } from '../work.ts';

const COMMAND_TIMEOUT_MS = 600_000;

export interface Terminal {
  /** Screens differ between releases, so this waits for a time instead of for a text. */
  press(keys: string, seconds: number): Promise<void>;
  close(): Promise<void>;
}

/** An installed, unused clone of a release, which is used only through its commands. */
export class ReleaseCopy {
  readonly root: string;
  readonly #launcher: string;
  readonly #starters = new Map<string, string>();

  constructor(root: string) {
    this.root = root;
    this.#launcher = this.has('rumor.js') ? 'rumor.js' : 'src/workshop/rumor.js';
  }

  has(name: string): boolean {
    return existsSync(join(this.root, name));
  }

  hasCommand(command: string): boolean {
    return this.has(`src/cli/commands/${command}.ts`);
  }

  read(name: string): string {
    return readFileSync(join(this.root, name), 'utf8');
  }

  /** The step's starter, with `code` in its first gap. */
  answer(name: string, code: string): string {
    if (!this.#starters.has(name)) this.#starters.set(name, this.read(name));
    return withFirstGap(this.#starters.get(name)!, code);
  }

  save(name: string, code: string): void {
    writeFileSync(join(this.root, name), this.answer(name, code));
  }

  run(...args: string[]): string {
    const options = { cwd: this.root, encoding: 'utf8', timeout: COMMAND_TIMEOUT_MS } as const;
    const { status, stdout, stderr } = spawnSync(process.execPath, [this.#launcher, ...args], options);
    if (status !== 0 && status !== 1) throw new Error(`${args.join(' ')} failed: ${stderr}`);
    return stdout;
  }

  terminal(args: string): Terminal {
    const command = `stty cols 100 rows 30; exec '${process.execPath}' ${this.#launcher} ${args}`;
    const child = spawn('script', ['--quiet', '--flush', '--command', command, '/dev/null'], {
      cwd: this.root,
      env: { ...process.env, TERM: 'xterm-256color' },
      stdio: ['pipe', 'ignore', 'inherit'],
      timeout: COMMAND_TIMEOUT_MS,
    });
    const closed = new Promise((resolve) => child.on('close', resolve));
    child.stdin.on('error', () => {});
    return {
      async press(keys, seconds) {
        child.stdin.write(keys);
        await sleep(seconds * 1000);
      },
      async close() {
        const timer = setInterval(() => child.stdin.write('\x03'), 3000);
        child.stdin.write('\x03');
        await closed;
        clearInterval(timer);
      },
    };
  }

  /** The files at or below those of the paths that exist. */
  collect(...paths: string[]): Files {
    const names = paths
      .filter((path) => this.has(path))
      .flatMap((path) => {
        const full = join(this.root, path);
        return statSync(full).isFile() ? [path] : filesBelow(full).map((name) => `${path}/${name}`);
      });
    return Object.fromEntries(names.map((name) => [name, readFileSync(join(this.root, name))]));
  }
}
