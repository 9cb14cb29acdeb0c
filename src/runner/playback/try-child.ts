import { serveJob } from '../jobs/serve-job.ts';
import { tryApplication, type TryJob } from './try-application.ts';

serveJob<TryJob>(tryApplication);
