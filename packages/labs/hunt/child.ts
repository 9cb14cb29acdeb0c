/** The child process that runs one search. */
import { serveJob } from '../../../src/runner/jobs/serve-job.ts';
import { hunt, type HuntJob } from './hunt-job.ts';

serveJob<HuntJob>(hunt);
