import { join } from 'node:path';
import { stepAt } from '../../../src/course/content/course-steps.ts';
import type { RunFault } from '../../../src/runner/jobs/job.ts';
import { runJob } from '../../../src/runner/jobs/run-job.ts';
import type { HuntJob } from './hunt-job.ts';
import type { HuntReport, HuntRequest } from './run-hunt.ts';

export type HuntResult = (HuntReport | { readonly fault: RunFault }) & {
  /** What the code printed. */
  readonly printed: string;
};

export interface HuntOptions {
  /** Called if a busy machine slows the search down. */
  readonly onBusy?: () => void;
  /** Aborting stops the search. */
  readonly signal?: AbortSignal;
}

export const HUNTER = join(import.meta.dirname, 'child.ts');

/** Searches the code in a folder for a minimal counterexample, in a child process. */
export async function huntInChild(request: HuntRequest, options: HuntOptions = {}): Promise<HuntResult> {
  const job = await runJob<HuntJob>(HUNTER, request, {
    step: stepAt(request.step),
    code: request.code,
    ...options,
  });
  return { printed: job.printed, ...(job.ok ? job.result : { fault: job.fault }) };
}
