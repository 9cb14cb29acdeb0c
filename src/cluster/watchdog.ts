import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { Worker } from 'node:worker_threads';

/** The file descriptor that the second thread writes to: the one after a child's three streams and its channel. */
const FILE = 4;
/** The program of the second thread. A bundle lies in another folder, and has to be told this path. */
export const WATCHDOG = join(import.meta.dirname, 'look-on.cjs');
const SIGN_OF_LIFE = 200;

/** Starts a second thread, which reports when this one uses `patience` milliseconds of the processor in one go. */
export function lookOn(watchdog: string, patience: number): (patience: number) => void {
  const [life, limit] = [new Int32Array(new SharedArrayBuffer(4)), new Int32Array(new SharedArrayBuffer(4))];
  const setPatience = (milliseconds: number): void => {
    Atomics.add(life, 0, 1);
    Atomics.store(limit, 0, milliseconds);
  };
  setPatience(patience);
  setInterval(() => Atomics.add(life, 0, 1), SIGN_OF_LIFE).unref();
  new Worker(watchdog, { workerData: { life, patience: limit, reportTo: FILE }, execArgv: [], env: {} }).unref();
  return setPatience;
}

/** Calls back once when the code of a child does not come back, with the stack that it is in. */
export function whenEndless(child: ChildProcess, then: (stack: string) => void): void {
  createInterface({ input: child.stdio[FILE] as Readable }).once('line', then);
}
