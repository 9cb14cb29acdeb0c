import { join } from 'node:path';
import { placeIn } from '../../course/source/stack-location.ts';
import type { Step } from '../../course/content/steps.ts';
import { causes, classify, type VitestError } from '../tests/explain.ts';
import { FURTHER, type StepOutcome, type TestOutcome } from '../tests/outcome.ts';
import type { registered, Task } from './vitest-stand-in.ts';

/** What is run, and how far. */
export interface Trial {
  /** What is read in place of the solution of the step. */
  readonly source?: string;
  /** Leave out what comes after the first failure. */
  readonly untilFailure?: boolean;
}

/** How a platform loads a step's tests: with Vite in Node, or from a bundle in the browser edition. */
export interface TestLoader {
  /** The folder that stack frames of the code under test point to (default `solutions`). */
  readonly codeFolder?: string;
  load(step: Step, source: string | undefined): Promise<typeof registered>;
}

/** Runs the tests of a step in this process. Throws what a file throws while it is loaded. */
export async function runTests(root: string, step: Step, world: TestLoader, trial: Trial): Promise<StepOutcome> {
  const tests = await world.load(step, trial.source);
  const outcomes: TestOutcome[] = [];
  for (const task of tests.tasks) {
    if (trial.untilFailure === true && outcomes.some(({ passed }) => !passed)) break;
    outcomes.push(outcomeOf(task, await errorOf(task, tests), root, world.codeFolder));
  }
  for (const hook of tests.afterTheLast) await hook();
  return { step: step.number, tests: outcomes, printed: '' };
}

/** The first error of a test and of what is looked at after it. */
async function errorOf(task: Task, { afterEachTest }: typeof registered): Promise<readonly [error?: unknown]> {
  const errors: [error?: unknown] = [];
  for (const part of [task.body, ...afterEachTest.map((hook) => () => hook({ task }))]) {
    try {
      await part();
    } catch (error) {
      task.result.state = 'fail';
      if (errors.length === 0) errors.push(error);
    }
  }
  return errors;
}

function outcomeOf({ name }: Task, errors: readonly [error?: unknown], root: string, code = 'solutions'): TestOutcome {
  const further = name.startsWith(FURTHER);
  const about = { title: further ? name.slice(FURTHER.length) : name, further };
  if (errors.length === 0) return { ...about, passed: true };
  const [error] = errors;
  // Vitest has words of its own for what is no error.
  if (!(error instanceof Error)) throw new TypeError('a value other than an Error was thrown');
  const place = [...causes(error as VitestError)]
    .map(({ stack = '' }) => placeIn(stack, join(root, code), root))
    .find((found) => found !== undefined);
  return { ...about, passed: false, ...classify(error as VitestError), place };
}
