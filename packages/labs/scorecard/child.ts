/** Measures the scorecard in a child process, where an infinite loop can be stopped. */
import type { RoundProgress } from '../../../src/runner/jobs/job.ts';
import { reportProgress, serveJob } from '../../../src/runner/jobs/serve-job.ts';
import { measureDesigns, type Scorecard, type ScorecardOptions } from './designs.ts';
import { NODE } from '../../../src/runner/jobs/node-runtime.ts';

export type { Scorecard };

export interface ScorecardJob {
  readonly request: { readonly code: string } & ScorecardOptions;
  readonly progress: RoundProgress;
  readonly result: Scorecard;
}

serveJob<ScorecardJob>(({ code, ...options }) =>
  measureDesigns(NODE, code, options, (_, round) => reportProgress<ScorecardJob>({ type: 'playing', round })),
);
