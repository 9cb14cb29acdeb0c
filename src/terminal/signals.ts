import { execFile } from 'node:child_process';
import { constants } from 'node:os';
import type { Host, Input } from './io.ts';
import { isRunning } from '../platform/process/is-running.ts';

/** The signals that ask a program to end. SIGBREAK is Ctrl+Break. */
export const ENDINGS = ['SIGINT', 'SIGTERM', 'SIGHUP', process.platform === 'win32' ? 'SIGBREAK' : 'SIGQUIT'] as const;

/**
 * Sends a signal to this very process. Windows can only end a process, and does not know SIGHUP for that
 * (ENOSYS): there, whoever listens is told; and if nobody does, the process ends as the signal would end it.
 */
export function signalSelf(signal: NodeJS.Signals, host: Host = process): void {
  try {
    host.kill(host.pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOSYS') throw error;
    if (host.listenerCount(signal) > 0) host.emit(signal, signal);
    else host.exit(exitCodeOf(signal));
  }
}

/** The events that `suspend` emits on the process, before it stops and after it continues. */
export const SUSPENDING = 'rumor-has-it:suspending';
export const RESUMED = 'rumor-has-it:resumed';

/**
 * Does what Ctrl+Z does outside raw mode, and returns after `fg`. The whole process group stops, because the shell
 * waits for npm. Without a shell that could resume the group, the system ignores the signal.
 */
export function suspend(input: Input): void {
  const events: NodeJS.EventEmitter = process;
  events.emit(SUSPENDING);
  input.setRawMode?.(false);
  process.kill(0, 'SIGTSTP');
  input.setRawMode?.(true);
  events.emit(RESUMED);
}

export function exitCodeOf(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}

/** How a system says that nobody reads any more: POSIX in the first way, Windows in either. */
const GONE = ['EPIPE', 'EOF'];

/**
 * Whoever reads what a command prints may stop before its end (`| head`). Then nobody is left to
 * print for: the process ends, quietly and without blame, so that npm has nothing to add either.
 */
export function endWithReader(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (!GONE.includes(error.code ?? '')) throw error;
      process.exit(0);
    });
  }
}

const EVERY = 500;

let looking: Promise<void> | undefined;

/**
 * npm, or the shell between npm and us, may be ended alone. Nobody would then give the terminal back, so
 * this process hangs up as well. Windows names the same parent for ever, and has no `ps`; it ends them all.
 *
 * Answers when it knows whom to look after.
 */
export function hangUpWithParents(): Promise<void> {
  return (looking ??= lookAfterParents());
}

async function lookAfterParents(): Promise<void> {
  const parent = process.ppid;
  const hangUp = (): void => signalSelf('SIGHUP');
  // A terminal that belongs to somebody else by now refuses to be read.
  process.stdin.on('error', hangUp);
  const grandparent = await parentOf(parent);
  setInterval(() => {
    if (process.ppid !== parent || (grandparent !== undefined && !isRunning(grandparent))) hangUp();
  }, EVERY).unref();
}

function parentOf(id: number): Promise<number | undefined> {
  return new Promise((resolve) => {
    execFile('ps', ['-o', 'ppid=', '-p', String(id)], (error, printed) => resolve(error === null && Number(printed) > 1 ? Number(printed) : undefined));
  });
}
