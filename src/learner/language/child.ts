import { isStepCode, type Problem } from '../../course/language/problem.ts';
import type { Job } from '../../runner/jobs/job.ts';
import { serveJob } from '../../runner/jobs/serve-job.ts';
import { inspectProject } from './inspect-project.ts';

export interface LanguageJob extends Job {
  readonly request: { readonly root: string; readonly tsconfig: string };
  readonly result: Problem[];
}

serveJob<LanguageJob>(async ({ root, tsconfig }) => inspectProject(root, tsconfig, isStepCode), { watchdog: false });
