/** The child process that runs one search. */
import type { RoundProgress, RunFault } from '../../runner/jobs/job.ts';
import { reportProgress, serveJob } from '../../runner/jobs/serve-job.ts';
import { runHunt, type HuntReport, type HuntRequest } from './run-hunt.ts';
import { NODE } from '../../runner/jobs/node-runtime.ts';

export interface HuntJob {
  readonly request: HuntRequest;
  readonly progress: RoundProgress;
  readonly result: HuntReport | { readonly fault: RunFault };
}

serveJob<HuntJob>((request) =>
  runHunt(NODE, request, (share) => reportProgress<HuntJob>({ type: 'playing', round: 1, share })),
);
