/** Runs one search in a child process. */
import type { RoundProgress, RunFault } from '../../runner/jobs/job.ts';
import { NODE } from '../../runner/jobs/node-runtime.ts';
import { reportProgress } from '../../runner/jobs/serve-job.ts';
import { runHunt, type HuntReport, type HuntRequest } from './run-hunt.ts';

export interface HuntJob {
  readonly request: HuntRequest;
  readonly progress: RoundProgress;
  readonly result: HuntReport | { readonly fault: RunFault };
}

export function hunt(request: HuntRequest): Promise<HuntJob['result']> {
  return runHunt(NODE, request, (share) => reportProgress<HuntJob>({ type: 'playing', round: 1, share }));
}
