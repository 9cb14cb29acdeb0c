/** Declares a step's tests in Vitest, and pairs each example with the check that has its title. */
import { expect, TestRunner, type TaskMeta, type TestAPI, type TestContext } from 'vitest';
import { refuseAsync } from '../../src/course/content/declared-tests.ts';
import type { StepTestMeta } from '../../src/runner/tests/outcome.ts';
import { declarations, type Check } from './checks.ts';
import { runTest, type StepTest } from './run-test.ts';

export { exercises } from './checks.ts';
export { ensure, explained, inSituation, type Explanation, type Situation } from './ensure.ts';

type Body = (context: Pick<TestContext, 'expect'>) => unknown;

/** Withdraws a check that `remainingChecks` has registered. The body of a `describe` runs later, and may name it. */
const withdrawals = new Map<Check, () => void>();

/**
 * Vitest's `test`, with a guard: the body has no clock and no unseeded randomness, and an infinite loop is stopped.
 * If `test/checks` has a check with this title, the body is its example, and both must pass.
 */
export const test: TestAPI = TestRunner.createTaskCollector(function (this: object, title: string, ...rest: unknown[]) {
  const options = { ...this, ...rest.find((argument) => typeof argument === 'object') };
  const given = rest.find((argument): argument is Body => typeof argument === 'function');
  const body = (): void => void refuseAsync(given?.({ expect }));
  const check = takeCheck(title);
  const modifiers = given === undefined ? { ...options, todo: true } : options;
  if (check === undefined) register({ title, body, gaps: declarations().gaps }, {}, modifiers);
  else register({ ...check, example: body }, { check: 'paired' }, modifiers);
});

/** A test that no single example can show. It runs the check with this title. */
export const property: TestAPI = TestRunner.createTaskCollector(function (this: object, title: string) {
  const check = takeCheck(title);
  if (check === undefined) throw new Error(`The property "${title}" needs a check with that title in test/checks.`);
  register(check, { check: 'paired' }, this);
});

/** Runs the checks that the specification has not named. Call it at the end of the file. */
export function remainingChecks(): void {
  declarations().register = registerRemaining;
  for (const check of declarations().pending) registerRemaining(check);
}

function registerRemaining(check: Check): void {
  register(check, { check: check.isStandalone ? 'standalone' : 'unpaired' });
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

function register(stepTest: StepTest, meta: StepTestMeta, modifiers: object = {}): void {
  const declaration = new Error();
  const handler = (context: TestContext): void => runTest(stepTest, context, declaration);
  TestRunner.getCurrentSuite().task(stepTest.title, { ...modifiers, meta: meta as TaskMeta, handler });
}
