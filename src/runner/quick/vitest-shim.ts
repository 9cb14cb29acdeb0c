/**
 * A minimal replacement for `vitest`, for testing many solutions in one process. It collects tests and hooks for
 * `run-tests.ts`, and supports only what the step tests use.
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
const beforeEachTest: Hook[] = [];
const afterEachTest: Hook[] = [];
const afterTheLast: (() => unknown)[] = [];

export function test(name: string, body: () => unknown): void {
  tasks.push({ name, body, file: { tasks }, result: { state: 'pass' } });
}

export function beforeEach(hook: Hook): void {
  beforeEachTest.push(hook);
}

/** Vitest calls the last one first. */
export function afterEach(hook: Hook): void {
  afterEachTest.unshift(hook);
}

export function afterAll(hook: () => unknown): void {
  afterTheLast.unshift(hook);
}

/** The tests and hooks registered since this module was loaded. */
export const registered = { tasks, beforeEachTest, afterEachTest, afterTheLast };
