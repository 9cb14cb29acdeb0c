/** The process in which a step's tests run without Vitest. */
import { serveJob } from '../jobs/serve-job.ts';
import { runTestJob, type TestJob } from './test-job.ts';

serveJob<TestJob>(runTestJob);
