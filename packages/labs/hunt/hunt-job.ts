/** Runs one search in a child process. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { RoundProgress, RunFault } from '../../../src/runner/jobs/job.ts';
import { NODE } from '../../../src/runner/jobs/node-runtime.ts';
import { reportProgress } from '../../../src/runner/jobs/serve-job.ts';
import { runHunt, type HuntReport, type HuntRequest } from './run-hunt.ts';

export interface HuntJob {
  readonly request: HuntRequest;
  readonly progress: RoundProgress;
  readonly result: HuntReport | { readonly fault: RunFault };
}

export function hunt(request: HuntRequest, signal: AbortSignal): Promise<HuntJob['result']> {
  const onProgress = (share: number): void => reportProgress<HuntJob>({ type: 'playing', round: 1, share });
  // A cancellation arrives only while the event loop runs.
  return runHunt(NODE, request, onProgress, () => nextTurn(undefined, { signal }));
}
