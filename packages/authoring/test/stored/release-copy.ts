import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { filesBelow } from '../../../../src/platform/fs/copy-folder.ts';
import { ScreenModel } from '../../../../src/terminal/screen-model.ts';
import type { Files } from '../../../../test/stored/archives.ts';
import { withFirstGap } from '../../../../test/stored/work.ts';

const COMMAND_TIMEOUT_MS = 600_000;
const SCREEN_TIMEOUT_MS = 60_000;
const [COLUMNS, ROWS] = [100, 50];

export interface Terminal {
  /** Waits until the screen matches `awaited`, and returns the match. */
  press(keys: string, awaited: RegExp): Promise<RegExpExecArray>;
  /** Opens the menu or the map with `key`, and chooses the entry with this name. */
  choose(key: string, name: string, awaited: RegExp): Promise<void>;
  close(): Promise<void>;
}

/** An installed, unused clone of a release, which is used only through its commands. */
export class ReleaseCopy {
  readonly root: string;
  readonly #starters = new Map<string, string>();

  constructor(root: string) {
    this.root = root;
  }

  has(name: string): boolean {
    return existsSync(join(this.root, name));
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
    const { status, stdout, stderr } = spawnSync(process.execPath, ['rumor.js', ...args], options);
    if (status !== 0 && status !== 1) throw new Error(`${args.join(' ')} failed: ${stderr}`);
    return stdout;
  }

  terminal(args: string): Terminal {
    const command = `stty cols ${COLUMNS} rows ${ROWS}; exec '${process.execPath}' rumor.js ${args}`;
    const child = spawn('script', ['--quiet', '--flush', '--command', command, '/dev/null'], {
      cwd: this.root,
      env: { ...process.env, TERM: 'xterm-256color' },
      stdio: ['pipe', 'pipe', 'inherit'],
      timeout: COMMAND_TIMEOUT_MS,
    });
    const closed = new Promise((resolve) => child.on('close', resolve));
    child.stdin.on('error', () => {});
    const model = new ScreenModel(COLUMNS, ROWS);
    child.stdout.setEncoding('utf8').on('data', (text: string) => model.feed(text));
    async function press(keys: string, awaited: RegExp): Promise<RegExpExecArray> {
      child.stdin.write(keys);
      const deadline = Date.now() + SCREEN_TIMEOUT_MS;
      for (;;) {
        await sleep(200);
        const screen = model.rows().join('\n');
        const match = awaited.exec(screen);
        if (match !== null) return match;
        if (Date.now() < deadline) continue;
        child.kill();
        throw new Error(`${args} never showed ${awaited}:\n${screen}`);
      }
    }
    return {
      press,
      async choose(key, name, awaited) {
        const [, code] = await press(key, new RegExp(`^[> ]+(\\w+) +${name}`, 'm'));
        await press(`${code}\r`, awaited);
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
