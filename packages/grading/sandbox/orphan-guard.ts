import { spawn, type ChildProcess } from 'node:child_process';

/** `read` fails at the end of its input, which is when the kernel has closed the grader's end of the pipe. */
const GUARD = 'read line || kill -9 "$0"';

/**
 * Kills `child` when this process ends, even by SIGKILL. A child in an infinite loop cannot notice that by itself, and
 * the permission model denies it a second thread. Windows needs no guard: Node puts its children in a job object that
 * ends with it.
 */
export function killWhenOrphaned(child: ChildProcess): void {
  if (process.platform === 'win32' || child.pid === undefined) return;
  const guard = spawn('/bin/sh', ['-c', GUARD, String(child.pid)], { env: {}, stdio: ['pipe', 'ignore', 'ignore'] });
  // No code runs without its guard.
  guard.once('error', () => child.kill('SIGKILL'));
  guard.once('exit', () => child.kill('SIGKILL'));
  // Once the child is gone, its process ID may be given to another process.
  child.once('exit', () => guard.kill('SIGKILL'));
}
