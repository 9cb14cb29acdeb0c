/** Watch mode's warm process, with the search for a counterexample. */
import { serveJob } from '../../../src/runner/jobs/serve-job.ts';
import { runWarmJob, type WarmJob } from '../../../src/watch/work/warm-job.ts';
import { hunt, type HuntJob } from '../hunt/hunt-job.ts';

serveJob<WarmJob | HuntJob>((request, signal) =>
  'states' in request ? hunt(request, signal) : runWarmJob(request, signal),
);
