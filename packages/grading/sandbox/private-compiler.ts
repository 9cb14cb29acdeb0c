/**
 * An esbuild process for submissions only. A deeply nested file can crash esbuild or occupy it for hours, so it has to
 * be stopped sometimes. Stopping it leaves its other requests pending forever, so nothing else may use it.
 */
import { createRequire } from 'node:module';
import type * as esbuild from 'esbuild';
import { Refusal } from '../../../src/platform/refusal.ts';

/** The longest solution takes a few milliseconds. */
const FILE_SECONDS = 10;
const START_SECONDS = 120;

/** The file is to blame, because the compiler was running and had no other work. */
export class CompilerCrash extends Error {
  constructor() {
    super('the compiler crashed or timed out');
  }
}

class CompilerTimeout extends Refusal {
  override readonly name = 'CompilerTimeout';
}

let compiler: typeof esbuild | undefined;
let isRunning = false;
let queue: Promise<unknown> = Promise.resolve();

/** Compiles one file at a time. Rejects with esbuild's errors, a {@link CompilerCrash}, or why esbuild cannot start. */
export function transformAlone(source: string, options: esbuild.TransformOptions): Promise<esbuild.TransformResult> {
  const turn = queue.then(() => transformNow(source, options));
  queue = turn.catch(() => undefined);
  return turn;
}

async function transformNow(source: string, options: esbuild.TransformOptions): Promise<esbuild.TransformResult> {
  compiler ??= loadPrivateCopy();
  try {
    // A slow start must not count against the file's limit.
    if (!isRunning) await withDeadline(compiler.transform(''), START_SECONDS);
    isRunning = true;
    return await withDeadline(compiler.transform(source, options), FILE_SECONDS);
  } catch (error) {
    if (isRunning && (error as Partial<esbuild.TransformFailure>).errors !== undefined) throw error;
    const cause = isRunning ? new CompilerCrash() : error;
    isRunning = false;
    await compiler.stop();
    throw cause;
  }
}

/** Each instance of the module starts its own process. */
function loadPrivateCopy(): typeof esbuild {
  const require = createRequire(import.meta.url);
  const path = require.resolve('esbuild');
  const shared = require.cache[path];
  delete require.cache[path];
  const copy = require(path) as typeof esbuild;
  if (shared === undefined) delete require.cache[path];
  else require.cache[path] = shared;
  return copy;
}

/** Counts the seconds one by one, so that a pause of the grader counts as only one. */
function withDeadline<T>(work: Promise<T>, seconds: number): Promise<T> {
  return new Promise((resolve, reject) => {
    let elapsed = 0;
    const timer = setInterval(() => {
      if (++elapsed < seconds) return;
      clearInterval(timer);
      reject(
        new CompilerTimeout(`the compiler did not respond within ${seconds} s: close other programs, and try again`),
      );
    }, 1000);
    work.finally(() => clearInterval(timer)).then(resolve, reject);
  });
}
