import { serveJob } from '../jobs/serve-job.ts';
import { tryApplication, type TryJob } from './try-application.ts';
import { NODE } from '../jobs/node-runtime.ts';

serveJob<TryJob>((request) => tryApplication(NODE, request));
