import { isStepCode } from '../../course/language/problem.ts';
import { serveJob } from '../../runner/jobs/serve-job.ts';
import type { LanguageJob } from './check-language.ts';
import { inspectProject } from './inspect-project.ts';

serveJob<LanguageJob>(async ({ root, tsconfig }) => inspectProject(root, tsconfig, isStepCode), { watchdog: false });
