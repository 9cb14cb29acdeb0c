import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, resolve } from 'node:path';
import { killWhenOrphaned } from './orphan-guard.ts';

/** How much memory a cell may take: objects, and everything together. */
const MEGABYTES_OF_HEAP = 256;
export let MEGABYTES_IN_ALL = 640;

/** Lowers the total limit, so that a cell and the grader fit in a small container together. */
export function limitCellMemory(megabytes: number): void {
  MEGABYTES_IN_ALL = Math.min(MEGABYTES_IN_ALL, megabytes);
}

/**
 * Starts a cell: a Node process without rights. Whatever breaks out of the sealed realm finds itself
 * here, with an empty environment, no files to read or write, no processes or threads to start.
 *
 * Its program arrives on standard input, so that it need not even read that from a file.
 */
export function startCell(): ChildProcess {
  const node = [
    '--permission',
    '--disallow-code-generation-from-strings',
    '--no-warnings',
    '--no-addons',
    ...(process.allowedNodeEnvironmentFlags.has('--no-experimental-sqlite') ? ['--no-experimental-sqlite'] : []),
    `--max-old-space-size=${MEGABYTES_OF_HEAP}`,
    '--max-semi-space-size=32',
    '--eval',
    BOOTSTRAP,
  ];
  const [command, ...args] = [...(ownNetwork() ?? []), process.execPath, ...node];
  const child = spawn(command!, args, { cwd: tmpdir(), env: keptEnvironment(), stdio: ['pipe', 'pipe', 'pipe'], windowsHide: true });
  killWhenOrphaned(child);
  running.add(child);
  child.once('exit', () => running.delete(child));
  return child;
}

const running = new Set<ChildProcess>();

/** Ends all cells, so that no loop outlives a grader that is stopped. */
export function endCells(): void {
  for (const child of running) child.kill('SIGKILL');
}

/**
 * Reads the program from standard input, after a line with its size, and runs it with `node:fs` and `node:vm` alone.
 * The permission model covers `node:fs`, but not every other way to a file: `node:sqlite`, `node:trace_events`, V8's
 * flags and Unix sockets can each write one, and `process` can signal other processes. Leaving out every other module
 * also covers those that a later Node adds.
 */
const BOOTSTRAP = [
  '{',
  "const modules = new Map(['node:fs', 'node:vm'].map((name) => [name, require(name)]));",
  "const denied = (name) => Object.assign(new Error(name + ' is not available'), { code: 'ERR_ACCESS_DENIED' });",
  'const load = (name) => { if (modules.has(name)) return modules.get(name); throw denied(name); };',
  'const { env, exit } = process;',
  "const globals = [...require('node:module').builtinModules, 'require', 'module'];",
  "for (const name of globals) if (name !== 'console') delete globalThis[name];",
  'globalThis.process = { env, exit };',
  "const { readSync } = load('node:fs');",
  'const byte = Buffer.alloc(1), size = [];',
  'while (readSync(0, byte) === 1 && byte[0] !== 10) size.push(byte[0]);',
  'const program = Buffer.alloc(Number(Buffer.from(size)));',
  'for (let at = 0; at < program.length;) at += readSync(0, program, at, program.length - at) || exit(1);',
  "new (load('node:vm').Script)('(function (require) {' + program + '\\n})', { filename: 'cell.js' }).runInThisContext()(load);",
  '}',
].join(' ');

/** Windows starts no program without these. Elsewhere a cell gets no environment at all. */
function keptEnvironment(): NodeJS.ProcessEnv {
  if (process.platform !== 'win32') return {};
  const { SystemRoot, SystemDrive } = process.env;
  return { SystemRoot, SystemDrive };
}

let network: readonly string[] | null | undefined;

/**
 * What to put before a command, so that it runs in a network of its own with nobody else in it. Linux lets many
 * users do that, not all. The program that was tried is the one that is started, wherever the path of a cell leads.
 */
function ownNetwork(): readonly string[] | undefined {
  network ??= tried() ?? null;
  return network ?? undefined;
}

function tried(): readonly string[] | undefined {
  if (process.platform !== 'linux') return undefined;
  const program = (process.env['PATH'] ?? '').split(delimiter).map((folder) => resolve(folder, 'unshare')).find((path) => existsSync(path));
  if (program === undefined) return undefined;
  const prefix = [program, '--user', '--net', '--map-root-user'];
  const { status } = spawnSync(program, [...prefix.slice(1), process.execPath, '--version'], { stdio: 'ignore', cwd: tmpdir(), env: keptEnvironment() });
  return status === 0 ? prefix : undefined;
}

/** What a process uses: memory in megabytes, and the processor in milliseconds since it started. */
export interface Usage {
  readonly megabytes: number;
  readonly cpu: number;
}

/** The unit of time in /proc: USER_HZ is 100 on every platform that Node runs on. */
const TICK = 10;

/** Undefined where this system does not say (Windows), and when the process has ended. */
export function usageOf(pid: number): Usage | undefined {
  try {
    if (process.platform === 'linux') {
      // The second field is a name in parentheses, and may hold anything; what counts comes after it.
      const fields = readFileSync(`/proc/${pid}/stat`, 'latin1').replace(/^.*\) /s, '').split(' ');
      // In pages, of another size on some machines, it stands there too.
      const kilobytes = /^VmRSS:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0;
      return { cpu: (Number(fields[11]) + Number(fields[12])) * TICK, megabytes: Number(kilobytes) / 1024 };
    }
    if (process.platform === 'darwin') return parsePs(spawnSync('ps', ['-o', 'rss=,time=', '-p', String(pid)], { encoding: 'utf8' }).stdout);
  } catch {
    // It has ended.
  }
  return undefined;
}

/** `123456 1:02.34`: kilobytes, and minutes and seconds. */
function parsePs(line: string): Usage | undefined {
  const [, rss, hours = '0', minutes, seconds] = /^\s*(\d+)\s+(?:(\d+):)?(\d+):([\d.]+)/.exec(line) ?? [];
  if (rss === undefined) return undefined;
  return { megabytes: Number(rss) / 1024, cpu: ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 };
}
