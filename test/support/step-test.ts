/** Declares a step's tests in Vitest, and pairs each example with the check that has its title. */
import { TestRunner, type RunnerTask, type TaskMeta, type TestAPI, type TestContext } from 'vitest';
import { refuseAsync } from '../../src/course/content/declared-tests.ts';
import type { StepTestMeta } from '../../src/runner/tests/outcome.ts';
import { declarations, type Check } from './checks.ts';
import { runTest, type StepTest } from './run-test.ts';

export { exercises } from './checks.ts';
export { ensure, explained, inSituation, type Explanation, type Situation } from './ensure.ts';

type Body = (context: TestContext) => unknown;

/** Withdraws a check that `remainingChecks` has registered. The body of a `describe` runs later, and may name it. */
const withdrawals = new Map<Check, () => void>();
const checks = new WeakMap<RunnerTask, Check>();

/**
 * Vitest's `test`, with a guard: the body has no clock and no unseeded randomness, and an infinite loop is stopped.
 * If `test/checks` has a check with this title, the body is its example, and both must pass.
 */
export const test: TestAPI = TestRunner.createTaskCollector(declareTest);

function declareTest(this: object, title: string, ...rest: unknown[]): void {
  const options = { ...this, ...rest.find((argument) => typeof argument === 'object') };
  const body = rest.find(isBody);
  const check = takeCheck(title);
  const modifiers = body === undefined ? { ...options, todo: true } : options;
  const { gaps } = declarations();
  register(title, check === undefined ? {} : { check: 'paired' }, modifiers, check, (context) => {
    const run = (): void => void refuseAsync(body?.(context));
    return check === undefined ? { title, body: run, gaps, isUnchecked: true } : { ...check, example: run };
  });
}

function isBody(argument: unknown): argument is Body {
  return typeof argument === 'function';
}

/** A test that no single example can show. It runs the check with this title. With a body, it is the same as `test`. */
export const property: TestAPI = TestRunner.createTaskCollector(function (this: object, title: string, ...rest: unknown[]) {
  if (rest.some(isBody)) return declareTest.call(this, title, ...rest);
  const check = takeCheck(title);
  if (check === undefined) throw new Error(`The property "${title}" needs a check with that title in test/checks.`);
  register(title, { check: 'paired' }, this, check, () => check);
});

/** Runs the checks that the specification has not named. Call it at the end of the file. */
export function remainingChecks(): void {
  declarations().register = registerRemaining;
  for (const check of declarations().pending) registerRemaining(check);
}

function registerRemaining(check: Check): void {
  register(check.title, { check: check.isStandalone ? 'standalone' : 'unpaired' }, {}, check, () => check);
  const { tasks } = TestRunner.getCurrentSuite();
  const task = tasks.at(-1)!;
  withdrawals.set(check, () => tasks.splice(tasks.indexOf(task), 1));
}

function takeCheck(title: string): Check | undefined {
  const declared = declarations();
  const check = declared.pending.find((each) => each.title === title);
  if (check === undefined) return undefined;
  // The last `exercises` among the checks does not apply to the specification's own tests.
  if (declared.gaps === declared.pending.at(-1)!.gaps) declared.gaps = [];
  declared.pending.splice(declared.pending.indexOf(check), 1);
  withdrawals.get(check)?.();
  return check;
}

function register(title: string, meta: StepTestMeta, modifiers: object, check: Check | undefined, testIn: (context: TestContext) => StepTest): void {
  const declaration = new Error();
  function handler(context: TestContext): void {
    const tasks = testsIn(context.task.file);
    const above = tasks.slice(0, tasks.indexOf(context.task)).filter((each) => checks.has(each));
    const earlier = above.some(({ mode }) => mode === 'skip') ? above.map((each) => checks.get(each)!) : undefined;
    runTest({ ...testIn(context), earlier }, context, declaration);
  }
  const task = TestRunner.getCurrentSuite().task(title, { ...modifiers, meta: meta as TaskMeta, handler });
  if (check !== undefined) checks.set(task, check);
}

export function testsIn(task: RunnerTask): RunnerTask[] {
  return 'tasks' in task ? task.tasks.flatMap(testsIn) : [task];
}
