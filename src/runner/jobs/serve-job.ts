import { watch, weRun } from '../../host/watchdog/watch.ts';
import type { Job, JobMessage } from './job.ts';

/** Time for buffered output to be flushed. */
const EXIT_GRACE_MS = 500;

/** Answers one request from `runJob`, then exits. Without the watchdog, the job may take any amount of CPU time. */
export function serveJob<J extends Job>(
  handler: (request: J['request']) => Promise<J['result']>,
  { watchdog = true }: { readonly watchdog?: boolean } = {},
): void {
  if (watchdog) watch();
  const respond = async (request: J['request']): Promise<void> => {
    process.send!({ type: 'started' } satisfies JobMessage<J>);
    const result = await handler(request);
    if (watchdog) weRun();
    // A result can be many megabytes. Disconnecting before it is sent would lose it.
    process.send!({ type: 'result', result } satisfies JobMessage<J>, () => {
      process.disconnect();
      endSoon();
    });
  };
  process.once('message', (request: J['request']) => void respond(request));
}

export function reportProgress<J extends Job>(progress: J['progress']): void {
  process.send!({ type: 'progress', progress } satisfies JobMessage<J>);
}

/** Ends this process, even if step code has left a timer running. */
export function endSoon(): void {
  setTimeout(() => process.exit(), EXIT_GRACE_MS).unref();
}
