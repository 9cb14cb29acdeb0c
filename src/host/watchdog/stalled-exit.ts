/**
 * `process.exit` can deadlock: Node joins V8's background threads, while one of them waits for the main thread to
 * collect garbage (https://github.com/nodejs/node/issues/54918). The watchdog thread is gone by then, so a child
 * announces its exit, and the parent enforces it.
 */
import type { ChildProcess } from 'node:child_process';
import { writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

export const EXIT_ANNOUNCEMENT = /^exiting (\d+)$/;
/** Time to print an uncaught error. A child that is merely slow still gets its own exit code. */
const GRACE_MS = 3000;

/** Call this in the child, with the file descriptor of its watchdog's pipe. */
export function announceExit(descriptor: number): void {
  process.once('exit', (code) => {
    try {
      writeSync(descriptor, `exiting ${code >>> 0}\n`);
    } catch {
      // The parent has exited first.
    }
  });
}

/** Kills a child that outlives its announcement. Returns a getter for the exit code of a child that was killed so. */
export function enforceExit(child: ChildProcess, descriptor: number): () => number | undefined {
  let exitCode: number | undefined;
  // A process that could not be started has no pipes.
  const input = child.stdio?.[descriptor] as Readable | undefined;
  const lines = input && createInterface({ input }).on('error', () => undefined);
  lines?.on('line', (line) => {
    const announced = EXIT_ANNOUNCEMENT.exec(line)?.[1];
    if (announced === undefined) return;
    setTimeout(() => {
      if (child.kill('SIGKILL')) exitCode = Number(announced);
    }, GRACE_MS).unref();
  });
  return () => exitCode;
}
