import { ALL_STEPS } from '../../course/content/steps.ts';
import type { StepOutcome } from '../tests/outcome.ts';
import { runTests, type Trial } from './run-tests.ts';
import { StepWorld } from './step-world.ts';

/** What the parent asks for. */
export interface Request extends Trial {
  readonly step: number;
  readonly env: Readonly<Record<string, string>>;
}

export interface Answer {
  /** Missing where Vitest has to be asked: a file does not load, or something was thrown that is no error. */
  readonly outcome?: StepOutcome;
  /** The run has changed what all code shares, so nobody else should be tried in this process. */
  readonly spent: boolean;
}

const [root = process.cwd()] = process.argv.slice(2);
const world = await StepWorld.open(root);
const { now } = Date;

/** A test that had to be stopped leaves the clock forbidden. */
const isSpent = (): boolean => Date.now !== now;

process.on('message', async ({ step, env, ...trial }: Request) => {
  Object.assign(process.env, env);
  const outcome = await runTests(root, ALL_STEPS[step - 1]!, world, trial).catch(() => undefined);
  process.send!({ outcome, spent: isSpent() } satisfies Answer);
});
process.send!('ready');
