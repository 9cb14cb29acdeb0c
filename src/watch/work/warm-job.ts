/** The tests and the recordings share most of their code, so watch mode runs them in one process. */
import type { ClaimJob } from '../../runner/claims/measure.ts';
import { runTestJob, type TestJob } from '../../runner/quick/test-job.ts';
import { recordOrMeasure, type RecordJob } from '../../runner/recording/record-job.ts';

export type WarmJob = TestJob | RecordJob | ClaimJob;

export function runWarmJob(request: WarmJob['request'], signal: AbortSignal): Promise<WarmJob['result']> {
  return 'env' in request ? runTestJob(request, signal) : recordOrMeasure(request, signal);
}
