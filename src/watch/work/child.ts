/** Watch mode's warm process, unless a package has one with further jobs. */
import { serveJob } from '../../runner/jobs/serve-job.ts';
import { runWarmJob, type WarmJob } from './warm-job.ts';

serveJob<WarmJob>(runWarmJob);
