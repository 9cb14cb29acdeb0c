import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { STEPS } from '../../course/content/steps.ts';
import type { RunFault } from '../../runner/jobs/job.ts';
import { startJob, runJob } from '../../runner/jobs/run-job.ts';
import type { HuntJob } from './child.ts';
import type { HuntReport, HuntRequest } from './report.ts';

/** What came of a search. */
export type HuntResult = (HuntReport | { readonly fault: RunFault }) & {
  /** What the code printed. */
  readonly printed: string;
};

export interface HuntOptions {
  /** The machine is so busy that this takes longer. */
  readonly onBusy?: () => void;
  /** A process that {@link startHunter} has started before. */
  readonly hunter?: ChildProcess;
}

const CHILD = join(import.meta.dirname, 'child.ts');

/** Starts a process for one search before it is needed: most of what a short search takes is this. */
export function startHunter(): ChildProcess {
  return startJob(CHILD);
}

/** Searches the code of a folder for the smallest world in which it breaks a promise, in a process of its own. */
export async function huntCode(request: HuntRequest, { onBusy, hunter }: HuntOptions = {}): Promise<HuntResult> {
  const job = await runJob<HuntJob>(hunter ?? CHILD, request, {
    step: STEPS[request.step - 1]!,
    code: request.code,
    onBusy,
  });
  return { printed: job.printed, ...(job.ok ? job.result : { fault: job.fault }) };
}
