/** The process in which recorded code runs. */
import type { ClaimJob } from '../claims/measure.ts';
import { serveJob } from '../jobs/serve-job.ts';
import { recordOrMeasure, type RecordJob } from './record-job.ts';

serveJob<RecordJob | ClaimJob>(recordOrMeasure);
