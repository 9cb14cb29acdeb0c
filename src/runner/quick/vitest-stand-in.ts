/**
 * Stands in for `vitest` where many solutions are tried in one process: it keeps what the tests of a
 * step register, for `run-tests.ts` to run. It has what those tests use, and no more.
 */

/** A test, as Vitest hands it to hooks. */
export interface Task {
  readonly name: string;
  readonly body: () => unknown;
  readonly file: { readonly tasks: readonly Task[] };
  readonly result: { state: 'pass' | 'fail' };
}

type Hook = (context: { readonly task: Task }) => unknown;

const tasks: Task[] = [];
const afterEachTest: Hook[] = [];
const afterTheLast: (() => unknown)[] = [];

export function test(name: string, body: () => unknown): void {
  tasks.push({ name, body, file: { tasks }, result: { state: 'pass' } });
}

/** Vitest calls the last one first. */
export function afterEach(hook: Hook): void {
  afterEachTest.unshift(hook);
}

export function afterAll(hook: () => unknown): void {
  afterTheLast.unshift(hook);
}

/** All that was registered since this file was loaded. */
export const registered = { tasks, afterEachTest, afterTheLast };
