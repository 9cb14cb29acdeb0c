/** Watch mode's warm process. It runs the tests, the recordings and the searches, which share most of their code. */
import { hunt, type HuntJob } from '../../explore/hunt/hunt-job.ts';
import type { ClaimJob } from '../../runner/claims/measure.ts';
import { serveJob } from '../../runner/jobs/serve-job.ts';
import { runTestJob, type TestJob } from '../../runner/quick/test-job.ts';
import { recordOrMeasure, type RecordJob } from '../../runner/recording/record-job.ts';

serveJob<TestJob | HuntJob | RecordJob | ClaimJob>((request, signal) => {
  if ('env' in request) return runTestJob(request, signal);
  return 'states' in request ? hunt(request, signal) : recordOrMeasure(request, signal);
});
