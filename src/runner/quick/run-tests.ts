import { placeIn, type Place } from '../../course/source/stack-location.ts';
import type { Step } from '../../course/content/step.ts';
import { STACK_FRAMES } from '../../host/failure/failure.ts';
import { causes, classify, type VitestError } from '../tests/explain.ts';
import { FURTHER, maySkip, testOutcome, type StepOutcome, type TestOutcome } from '../tests/outcome.ts';
import { expect } from './expect.ts';
import { firstUnsupported, forgetUnsupported } from './unsupported.ts';
import { registered, runTask, type Task } from './vitest-shim.ts';
import type { WorkshopFiles } from '../../course/source/workshop-files.ts';

export interface Trial {
  /** Code to load instead of the step's solution. */
  readonly source?: string;
  /** Stop at the first failure. After that of a bonus task, the required tests still run. */
  readonly untilFailure?: boolean;
  /** Skip the tests with other titles. */
  readonly titles?: readonly string[] | undefined;
}

/** How a platform loads a step's tests: from their files in Node, or from a bundle in the browser edition. */
export interface TestLoader {
  /** The folder that stack frames of the code under test point to (default `solutions`). */
  readonly codeFolder?: string;
  /** The line of the step's test file that a stack leads to. */
  readonly placeInTest?: (stack: string) => Place | undefined;
  load(step: Step, source: string | undefined): Promise<typeof registered>;
}

export interface TrialObserver {
  /** Receives the names of the tests that will run. */
  readonly onCollected?: (names: readonly string[]) => void;
  readonly onTest?: (test: TestOutcome) => void;
  /** Aborting ends the run after the current test. */
  readonly signal?: AbortSignal;
}

/** Runs a step's tests in this process. Errors from loading a file propagate, and so does an `UnsupportedError`. */
export async function runTests(
  files: WorkshopFiles,
  step: Step,
  loader: TestLoader,
  trial: Trial,
  observer: TrialObserver = {},
): Promise<StepOutcome> {
  Error.stackTraceLimit = STACK_FRAMES;
  forgetUnsupported();
  try {
    return await loadAndRun(files, step, loader, trial, observer);
  } catch (error) {
    throw firstUnsupported() ?? error;
  } finally {
    for (const hook of registered.afterAll.splice(0)) await hook();
  }
}

async function loadAndRun(
  files: WorkshopFiles,
  step: Step,
  loader: TestLoader,
  trial: Trial,
  { onCollected, onTest, signal }: TrialObserver,
): Promise<StepOutcome> {
  const tests = await loader.load(step, trial.source);
  throwIfUnsupported();
  const outcomes: TestOutcome[] = [];
  const skippedExtras: string[] = [];
  for (const hook of tests.beforeAll) await hook({}, tests);
  onCollected?.(tests.tasks.filter(({ result }) => result.state !== 'skip').map(({ name }) => name));
  for (const task of tests.tasks) {
    const failures = trial.untilFailure === true ? outcomes.filter(({ passed, skipped }) => !passed && !skipped) : [];
    if (signal?.aborted === true || failures.some(({ further }) => !further)) break;
    if (failures.length > 0 && task.name.startsWith(FURTHER)) continue;
    if (trial.titles?.includes(task.name) === false) outcomes.push(testOutcome(task.name, 'skip'));
    else if (task.result.state !== 'skip') {
      const errors = await errorOf(task, tests);
      throwIfUnsupported();
      outcomes.push(outcomeOf(task, errors, files, loader));
      onTest?.(outcomes.at(-1)!);
    } else if (maySkip(task.name, task.meta)) skippedExtras.push(task.name);
    else outcomes.push(testOutcome(task.name, 'skip', task.meta));
  }
  return { step: step.number, tests: outcomes, printed: '', ...(skippedExtras.length > 0 && { skippedExtras }) };
}

function throwIfUnsupported(): void {
  const unsupported = firstUnsupported();
  if (unsupported !== undefined) throw unsupported;
}

/** Runs a test between the hooks of the setup files, and returns the first error. */
async function errorOf(task: Task, { setup }: typeof registered): Promise<readonly [error?: unknown]> {
  const errors: [error?: unknown] = [];
  for (const part of [...setup.before, () => runTask(task), ...setup.after]) {
    try {
      await part({ task, expect });
    } catch (error) {
      task.result.state = 'fail';
      if (errors.length === 0) errors.push(error);
    }
  }
  return errors;
}

function outcomeOf(
  task: Task,
  errors: readonly [error?: unknown],
  files: WorkshopFiles,
  loader: TestLoader,
): TestOutcome {
  const outcome = testOutcome(task.name, errors.length === 0 ? 'pass' : 'fail', task.meta);
  if (errors.length === 0) return outcome;
  // Like Vitest, this takes a thrown primitive for a message.
  const error: VitestError = errors[0] instanceof Object ? errors[0] : { message: String(errors[0]) };
  const place = placeOfError(error, files, loader.codeFolder ?? 'solutions');
  const declared = (task.meta.check ?? 'paired') === 'paired' ? loader.placeInTest?.(error.stack ?? '') : undefined;
  return { ...outcome, ...classify(error, outcome), place, ...(declared && { declared }) };
}

/** The line in `codeFolder` that threw an error or its cause. */
export function placeOfError(error: VitestError, files: WorkshopFiles, codeFolder: string): Place | undefined {
  return [...causes(error)]
    // Firefox leaves the message out of a stack.
    .map(({ message = '', stack = '' }) =>
      placeIn(`${String(message).split('\n')[0]}\n${stack}`, files.resolve(codeFolder), files),
    )
    .find((found) => found !== undefined);
}
