/** The child process that runs a lab experiment. */
import { watch, WORD } from '../../../src/host/watchdog/watch.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import { reportProgress, serveJob } from '../../../src/runner/jobs/serve-job.ts';
import type { LabRequest } from './request.ts';
import { runTrials, type LabProgress } from './trials.ts';
import { NODE } from '../../../src/runner/jobs/node-runtime.ts';

export interface LabJob {
  readonly request: LabRequest;
  readonly progress: LabProgress;
  readonly result: RunFault | undefined;
}

/** More than the lab shows. */
const MAX_PRINTED_BYTES = 100_000;

// The lab calls the code millions of times, so one `console.log` would take longer than everything else.
for (const method of ['log', 'info', 'debug', 'warn', 'error', 'dir', 'table', 'trace'] as const) {
  const print = console[method].bind(console) as (...values: unknown[]) => void;
  console[method] = (...values: unknown[]): void => {
    if (Atomics.load(watch(), WORD.printed) < MAX_PRINTED_BYTES) print(...values);
  };
}

serveJob<LabJob>((request) => runTrials(NODE, request, reportProgress<LabJob>));
