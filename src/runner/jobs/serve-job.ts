import { hasStoppedCode } from '../../host/watchdog/cpu-limit.ts';
import { reporting } from '../../host/watchdog/hear-child.ts';
import { announceExit } from '../../host/watchdog/stalled-exit.ts';
import { watch, weRun, WORD } from '../../host/watchdog/watch.ts';
import { REUSED, SPARE, wantsWarmUp, type Job, type JobMessage } from './job.ts';

/** Time for buffered output to be flushed. */
const EXIT_GRACE_MS = 500;

export interface ServeOptions {
  /** Without the watchdog, the job may take any amount of CPU time. */
  readonly watchdog?: boolean;
  /** Runs in a spare process, before it serves its request. It should end soon after `isNeeded` turns true. */
  readonly warmUp?: (isNeeded: () => boolean) => Promise<void>;
}

/** Answers one request from `runJob`, then exits, unless the parent reuses this process. */
export function serveJob<J extends Job>(
  handler: (request: J['request']) => Promise<J['result']>,
  { watchdog = true, warmUp }: ServeOptions = {},
): void {
  if (watchdog) watch();
  else announceExit(reporting.descriptor);
  const respond = async (request: J['request']): Promise<void> => {
    process.send!({ type: 'started' } satisfies JobMessage<J>);
    const result = await handler(request);
    if (watchdog) weRun();
    const isSilent = watchdog && Atomics.load(watch(), WORD.printed) === 0;
    const isReady = isSilent && process.argv.includes(REUSED) && !hasStoppedCode();
    if (isReady) process.once('message', (next: J['request']) => void respond(next));
    // A result can be many megabytes. Disconnecting before it is sent would lose it.
    process.send!({ type: 'result', result, isSilent, isReady } satisfies JobMessage<J>, () => {
      if (isReady) return;
      process.disconnect!();
      endSoon();
    });
  };
  let isNeeded = false;
  const ready = process.argv.at(-1) === SPARE && wantsWarmUp() ? warmUp?.(() => isNeeded) : undefined;
  process.once('message', (request: J['request']) => {
    isNeeded = true;
    void Promise.resolve(ready).then(() => respond(request));
  });
}

export function reportProgress<J extends Job>(progress: J['progress']): void {
  process.send!({ type: 'progress', progress } satisfies JobMessage<J>);
}

/** Ends this process, even if step code has left a timer running. */
export function endSoon(): void {
  setTimeout(() => process.exit(), EXIT_GRACE_MS).unref();
}
