import { setImmediate as nextTurn } from 'node:timers/promises';
import { forgetLoadedCode } from '../../course/source/load-code.ts';
import { reporting } from '../../host/watchdog/hear-child.ts';
import { announceExit } from '../../host/watchdog/stalled-exit.ts';
import { watch, weRun, WORD } from '../../host/watchdog/watch.ts';
import { END_OF_OUTPUT, REUSED, type Job, type JobCommand, type JobMessage } from './job.ts';
import { watchProcess } from './reusable.ts';

/** Time for buffered output to be flushed. */
const EXIT_GRACE_MS = 500;

export interface ServeOptions {
  /** Without the watchdog, the job may take any amount of CPU time. */
  readonly watchdog?: boolean;
}

/**
 * Answers one request from `runJob`, then exits, unless this is a warm process and the job has left nothing in it.
 * `signal` is aborted when nobody wants the result. A job that stops soon after that saves its process.
 */
export function serveJob<J extends Job>(
  handler: (request: J['request'], signal: AbortSignal) => Promise<J['result']>,
  { watchdog = true }: ServeOptions = {},
): void {
  if (watchdog) watch();
  else announceExit(reporting.descriptor);
  const printedBytes = (): number => (watchdog ? Atomics.load(watch(), WORD.printed) : 0);
  let running: AbortController | undefined;
  let isUnchanged: (() => boolean) | undefined;

  async function respond(request: J['request']): Promise<void> {
    process.send!({ type: 'started' } satisfies JobMessage<J>);
    if (process.argv.includes(REUSED)) {
      isUnchanged ??= watchProcess();
      forgetLoadedCode();
    }
    running = new AbortController();
    const printedBefore = printedBytes();
    const result = await handler(request, running.signal);
    // Node reports a rejected promise on the next turn, and it belongs to this job.
    if (isUnchanged !== undefined) await nextTurn();
    if (watchdog) weRun();
    const isReady = isUnchanged?.() === true;
    const isSilent = watchdog && printedBytes() === printedBefore;
    if (isReady && !isSilent) for (const stream of [process.stdout, process.stderr]) stream.write(END_OF_OUTPUT);
    // A result can be many megabytes. Disconnecting before it is sent would lose it.
    process.send!({ type: 'result', result, isSilent, isReady } satisfies JobMessage<J>, () => {
      if (isReady) return;
      process.disconnect!();
      endSoon();
    });
  }

  process.on('message', (command: JobCommand<J>) => {
    if (command.type === 'cancel') running?.abort();
    else void respond(command.request);
  });
}

export function reportProgress<J extends Job>(progress: J['progress']): void {
  process.send!({ type: 'progress', progress } satisfies JobMessage<J>);
}

/** Ends this process, even if step code has left a timer running. */
export function endSoon(): void {
  setTimeout(() => process.exit(), EXIT_GRACE_MS).unref();
}
