import { spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFailed, onTestFinished } from 'vitest';
import { REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { ScreenModel } from '../../../src/terminal/screen-model.ts';
import { filesBelow } from '../../../src/platform/fs/copy-folder.ts';
import { writeReleaseList } from './release-list.ts';
import { ROOT } from './cli.ts';
import { putStarters, copyPackages } from './code-folder.ts';
import { reusedFolder } from './reused-folder.ts';
import { killTree, withTimeout } from './processes.ts';

/**
 * Is there a `script` that lends us a pseudo-terminal, with the options of Linux? In CI on Linux there has to
 * be. That of macOS has other options, does not know this one either, and Windows has none.
 */
export const HAS_TERMINAL = (process.env['CI'] !== undefined && process.platform === 'linux') || spawnSync('script', ['--version']).status === 0;

/** A copy of the repository in which nobody has worked yet, whatever has been done in this one. */
export function workshopCopy(): string {
  const root = reusedFolder();
  for (const part of ['rumor.js', 'course-order.txt', 'src', 'generated', 'steps', 'solutions', 'docs/diagrams', 'test/checks', 'test/setup', 'test/support', 'package.json', 'tsconfig.json', 'vitest.config.ts']) {
    mkdirSync(join(root, part, '..'), { recursive: true });
    // The tests in steps/ are the learner's, and may loop or fail.
    cpSync(join(ROOT, part), join(root, part), { recursive: true, filter: (path) => !path.endsWith('.test.ts') });
  }
  for (const step of REQUIRED_STEPS) {
    const test = join('test', `${step.folder}.test.ts`);
    cpSync(join(ROOT, test), join(root, test));
  }
  copyPackages(root);
  putStarters(root);
  writeReleaseList(root, filesBelow(root));
  symlinkSync(join(ROOT, 'node_modules'), join(root, 'node_modules'), 'junction');
  return root;
}

/** The command line on a terminal of 80 by 24, driven by keys and read off the screen. */
export interface Drive {
  readonly pid: number;
  press(keys: string): void;
  /** Opens watch mode's menu, and runs the entry that starts with `name`. */
  choose(name: string): Promise<void>;
  /** Waits until the screen shows `text`, and answers with the whole screen. */
  shows(text: string | RegExp): Promise<string>;
  signal(name: NodeJS.Signals): void;
  /** Everything that was written, with its escape codes. */
  raw(): string;
  readonly ended: Promise<number | null>;
}

/** Runs `rumor` with `args` in the repository at `root`. `wrapper` is a command that starts the one after it, such as `unshare`. */
export function drive(root: string, args: readonly string[], wrapper = '', { columns, rows } = { columns: 80, rows: 24 }): Drive {
  const command = `stty cols ${columns} rows ${rows}; exec ${wrapper} '${process.execPath}' rumor.js ${args.join(' ')}`;
  const { CI: _ci, NO_COLOR: _none, FORCE_COLOR: _forced, ACCESSIBLE: _plain, ...env } = process.env;
  const child = spawn('script', ['--quiet', '--return', '--flush', '--command', command, '/dev/null'], {
    cwd: root,
    env: { ...env, TERM: 'xterm-256color', LANG: 'C.UTF-8', SHELL: '/bin/sh' },
  });
  const model = new ScreenModel(columns, rows);
  const waiting = new Map<() => void, string | RegExp>();
  onTestFailed(() => {
    const awaited = [...waiting.values()].map((text) => `Still waiting for: ${String(text)}\n`).join('');
    console.error(`${awaited}The terminal showed:\n${model.rows().join('\n')}`);
  });
  onTestFinished(() => killTree(child));
  let raw = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    raw += text;
    model.feed(text);
    for (const look of waiting.keys()) look();
  });
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  const screen = (): string => model.rows().join('\n');
  const waitFor = <T>(awaited: string, promise: Promise<T>): Promise<T> =>
    withTimeout(promise, () => `node rumor ${args.join(' ')} to ${awaited}. The last screen:\n${screen()}`);
  const shown = (text: string | RegExp): Promise<string> =>
    new Promise((resolve, reject) => {
      const look = (): void => {
        const now = screen();
        if (!(typeof text === 'string' ? now.includes(text) : text.test(now))) return;
        waiting.delete(look);
        resolve(now);
      };
      waiting.set(look, text);
      void ended.then((code) => reject(new Error(`ended with ${code} before it showed ${String(text)}:\n${screen()}`)));
      look();
    });
  async function choose(name: string): Promise<void> {
    child.stdin.write('?');
    for (let row = 1; ; row++) {
      const menu = await waitFor(`select row ${row} of the menu, on the way to "${name}"`, shown(new RegExp(`^> *${row} `, 'm')));
      if (menu.includes(` ${row}  ${name}`)) break;
      child.stdin.write('\x1b[B');
    }
    child.stdin.write('\r');
    await waitFor('close the menu', shown(/^(?![^]*enter open)/));
  }
  return {
    choose,
    pid: child.pid!,
    press: (keys) => void child.stdin.write(keys),
    signal: (name) => void spawnSync('pkill', [`-${name.replace('SIG', '')}`, '-P', String(child.pid)]),
    raw: () => raw,
    get ended() {
      return waitFor('exit', ended);
    },
    shows: (text) => waitFor(`show ${String(text)}`, shown(text)),
  };
}
