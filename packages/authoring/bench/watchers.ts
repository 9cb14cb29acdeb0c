/** The programs that the benchmarks time: our commands on a terminal, and `vitest --watch`. */
import { spawn, spawnSync, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import stripAnsi from 'strip-ansi';
import type { Step } from '../../../src/course/content/step.ts';
import { copyFolder } from '../../../src/platform/fs/copy-folder.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Size } from '../../../src/platform/text/line.ts';
import { ScreenModel } from '../../../src/terminal/screen-model.ts';

export interface Program {
  readonly pid: number;
  /** Resolves with the time at which the output, from now on, first matches. */
  shows(pattern: RegExp): Promise<number>;
  close(): Promise<void>;
}

export interface TerminalProgram extends Program {
  readonly outputTimes: readonly number[];
  /** Resolves with the time of the exit, and rejects if the program refused its arguments. */
  readonly exit: Promise<number>;
  type(keys: string): void;
  text(): string;
}

/** The size of VS Code's terminal on a laptop. */
const SMALL_TERMINAL: Size = { columns: 81, rows: 10 };
const REFUSED = 2;
const TIMEOUT_MS = 60_000;

export const PLAYING = /^ Step .*all \d+ pass[^]*round +[1-9]\d*\//;
export const VITEST_FAILED = /\bTests\b.*\d+ failed[^]*for file changes/;
export const VITEST_FINISHED = /\bTests\b.*\d+ passed[^]*for file changes/;

/** What the programs need to run. */
const WORKSHOP_FOLDERS = ['src', 'steps', 'solutions', 'test', 'edition', 'generated', 'incidents', 'packages', 'docs'];
const WORKSHOP_FILES = ['rumor.js', 'course-order.txt', 'package.json', 'tsconfig.json', 'vitest.config.ts', 'LICENSE'];

/** Each program gets its own workshop, with `code` as its steps. It must be below ours, to find the packages. */
export function copyWorkshop(to: string, code: string): void {
  const isNeeded = (name: string): boolean => !/^(unit|[^/]+\/test|.*node_modules)\//.test(name);
  for (const name of WORKSHOP_FOLDERS) {
    if (existsSync(join(ROOT, name))) copyFolder(join(ROOT, name), join(to, name), isNeeded);
  }
  for (const name of WORKSHOP_FILES) replaceFile(join(to, name), readFileSync(join(ROOT, name)));
  copyFolder(code, join(to, 'steps'), (name) => !/(tsconfig\.json|\.md)$/.test(name));
}

/** Starts watch mode in the copy of the workshop at `root`. Patterns are matched against the whole screen. */
export function openWatchMode(root: string, step: Step, size = SMALL_TERMINAL): TerminalProgram {
  const screen = new ScreenModel(size.columns, size.rows);
  return openOnTerminal(root, ['start', String(step.number), '--no-open'], size, (output) => {
    screen.feed(output);
    return screen.rows().join('\n');
  });
}

/** Starts another command there. Patterns are matched against the end of its output. */
export function openCommand(root: string, args: readonly string[]): TerminalProgram {
  let printed = '';
  const read = (output: string): string => (printed = printed.slice(-500) + stripAnsi(output));
  return openOnTerminal(root, args, { columns: 120, rows: 40 }, read);
}

function openOnTerminal(
  root: string,
  args: readonly string[],
  size: Size,
  read: (output: string) => string,
): TerminalProgram {
  const child = startOnTerminal(root, ['rumor.js', ...args], size);
  const outputTimes: number[] = [];
  let text = '';
  const shows = follow(child, args.join(' '), (output) => {
    outputTimes.push(performance.now());
    return (text = read(output));
  });
  const exit = once(child, 'close').then(([code]) => {
    if (code === REFUSED) throw new Error(`${args.join(' ')} was refused:\n${text}`);
    return performance.now();
  });
  // A caller that waits for a pattern learns of the exit there.
  exit.catch(() => undefined);
  const type = (keys: string): void => void child.stdin.write(keys);
  return {
    pid: child.pid!,
    outputTimes,
    exit,
    shows,
    type,
    text: () => text,
    close: () => end(child, () => type('\x03')),
  };
}

/** Starts Vitest on a step's graded tests only. Patterns are matched against what it prints after the call. */
export function openVitest(root: string, step: Step): Program {
  const program = join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs');
  const env = { ...process.env, NO_COLOR: '1', CI: '' };
  const child = spawn(process.execPath, [program, '--watch', `test/${step.folder}`], { cwd: root, env });
  let printed = '';
  const shows = follow(child, 'vitest --watch', (output) => (printed += output));
  return {
    pid: child.pid!,
    shows(pattern) {
      printed = '';
      return shows(pattern);
    },
    close: () => end(child, () => child.kill()),
  };
}

/** Linux's `script` provides a pseudo-terminal. Elsewhere, the program is told that its pipes are one. */
function startOnTerminal(
  root: string,
  args: readonly string[],
  { columns, rows }: Size,
): ChildProcessWithoutNullStreams {
  const { CI: _ci, ACCESSIBLE: _plain, ...inherited } = process.env;
  const options = {
    cwd: root,
    env: { ...inherited, TERM: 'xterm-256color', SHELL: '/bin/sh', NODE: process.execPath },
  };
  if (spawnSync('script', ['--version']).status === 0) {
    const command = `stty cols ${columns} rows ${rows}; exec "$NODE" ${args.join(' ')}`;
    return spawn('script', ['--quiet', '--return', '--flush', '--command', command, '/dev/null'], options);
  }
  const terminal = JSON.stringify({ isTTY: true, columns, rows });
  const pretend = `for (const stream of [process.stdin, process.stdout]) Object.assign(stream, ${terminal});`;
  const program = `${pretend} process.argv = ${JSON.stringify([process.execPath, ...args])};`;
  return spawn(
    process.execPath,
    ['--eval', `${program} import('${pathToFileURL(join(root, args[0]!)).href}');`],
    options,
  );
}

/** `read` takes each piece of output, and returns the text to match. */
function follow(
  child: ChildProcessWithoutNullStreams,
  name: string,
  read: (output: string) => string,
): Program['shows'] {
  const waiting = new Set<() => void>();
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (output: string) => {
      text = read(output);
      for (const check of waiting) check();
    });
  }
  return (pattern) =>
    new Promise((resolve, reject) => {
      const fail = (): void => reject(new Error(`${name} never showed ${pattern}:\n${text}`));
      const timer = setTimeout(fail, TIMEOUT_MS).unref();
      const check = (): void => {
        if (!pattern.test(text)) return;
        waiting.delete(check);
        clearTimeout(timer);
        child.off('close', fail);
        resolve(performance.now());
      };
      child.once('close', fail);
      waiting.add(check);
    });
}

async function end(child: ChildProcessWithoutNullStreams, stop: () => void): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  stop();
  await once(child, 'close');
}
