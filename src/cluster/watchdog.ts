import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { Worker } from 'node:worker_threads';
import { EXIT_ANNOUNCEMENT } from '../host/watchdog/stalled-exit.ts';

/** The watchdog thread's file descriptor, which follows the three standard streams and the IPC channel. */
export const REPORT_FD = 4;
/** The watchdog thread's entry point. Bundled code lives in another folder, so it must be passed this path. */
export const WATCHDOG = join(import.meta.dirname, 'watchdog-thread.cjs');
const HEARTBEAT_MS = 200;

/** Starts a thread that reports when this one blocks for `timeout` ms of CPU time. Returns a setter for that limit. */
export function startWatchdog(watchdog: string, timeout: number): (timeout: number) => void {
  const [life, limit] = [new Int32Array(new SharedArrayBuffer(4)), new Int32Array(new SharedArrayBuffer(4))];
  const setLimit = (milliseconds: number): void => {
    Atomics.add(life, 0, 1);
    Atomics.store(limit, 0, milliseconds);
  };
  setLimit(timeout);
  setInterval(() => Atomics.add(life, 0, 1), HEARTBEAT_MS).unref();
  new Worker(watchdog, { workerData: { life, patience: limit, reportTo: REPORT_FD }, execArgv: [], env: {} }).unref();
  return setLimit;
}

/** Calls back once, with the stack trace, if the child's watchdog reports an infinite loop. */
export function onInfiniteLoop(child: ChildProcess, callback: (stack: string) => void): void {
  createInterface({ input: child.stdio[REPORT_FD] as Readable }).once('line', (line) => {
    if (!EXIT_ANNOUNCEMENT.test(line)) callback(line);
  });
}
