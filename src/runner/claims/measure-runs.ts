import { join } from 'node:path';
import { runJob } from '../jobs/run-job.ts';
import type { ClaimJob, Measurement, RunToMeasure } from './child.ts';

/** Measures each run on the code in a folder, all in one child process. */
export async function measureRuns(
  code: string,
  runs: readonly RunToMeasure[],
  signal?: AbortSignal,
): Promise<readonly Measurement[]> {
  const step = runs.at(-1)?.step;
  if (step === undefined) return [];
  const job = await runJob<ClaimJob>(join(import.meta.dirname, 'child.ts'), { code, runs }, { step, code, signal });
  return job.ok ? job.result : runs.map(() => ({ fault: job.fault.sentence }));
}
