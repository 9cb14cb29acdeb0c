import { ALL_STEPS } from '../../course/content/steps.ts';
import { hasStoppedCode } from '../../host/watchdog/cpu-limit.ts';
import type { StepOutcome } from '../tests/outcome.ts';
import { runTests, type Trial } from './run-tests.ts';
import { createTestLoader } from './test-loader.ts';
import { filesOnDisk } from '../../course/source/files-on-disk.ts';

export interface Request extends Trial {
  readonly step: number;
  readonly env: Readonly<Record<string, string>>;
}

export interface Answer {
  /** Missing if the run must be repeated in Vitest, because a file failed to load. */
  readonly outcome?: StepOutcome;
  /** The run may have changed global state, so this process must not be reused. */
  readonly spent: boolean;
}

const [root = process.cwd()] = process.argv.slice(3);
const loader = createTestLoader(root);

process.on('message', async ({ step, env, ...trial }: Request) => {
  Object.assign(process.env, env);
  const outcome = await runTests(filesOnDisk(root), ALL_STEPS[step - 1]!, loader, trial).catch(() => undefined);
  for (const name of Object.keys(env)) delete process.env[name];
  process.send!({ outcome, spent: outcome === undefined || hasStoppedCode() } satisfies Answer);
});
