/**
 * What a step's tests get for `vitest` in watch mode, the grader, the browser edition and `verify`. Vitest's own
 * runner needs an event loop, which the grader's sandbox lacks, so this one is synchronous. `test-problems.ts` refuses
 * what it omits.
 */
import { chai, expect } from '../../course/content/expect.ts';
import { refuseAsync } from '../../course/content/declared-tests.ts';
import type { StepTestMeta } from '../tests/outcome.ts';
import { withModifiers, type Modifiers } from './modifiers.ts';

export { chai, expect };

type Callback = (context: { readonly task: Task; readonly expect: typeof expect }) => unknown;

type FileHook = (context: object, file: Task['file']) => unknown;

interface TaskOptions extends Modifiers {
  readonly handler?: Callback | undefined;
  readonly meta?: StepTestMeta;
}

export interface Task extends TaskOptions {
  readonly name: string;
  readonly meta: StepTestMeta;
  /** The file, and then each `describe` around the test. */
  readonly suites: readonly Suite[];
  readonly file: { readonly tasks: readonly Task[] };
  readonly result: { state: 'pass' | 'fail' | 'skip' };
}

class Suite {
  readonly tasks: (Task | Suite)[] = [];
  readonly before: Callback[] = [];
  /** In the order in which they run, which is the reverse of their declaration. */
  readonly after: Callback[] = [];
  readonly path: readonly Suite[];
  readonly modifiers: Modifiers;
  readonly declare: (() => unknown) | undefined;

  constructor(declare?: () => unknown, parent?: Suite, modifiers: Modifiers = {}) {
    this.declare = declare;
    this.path = [...(parent?.path ?? []), this];
    this.modifiers = modifiers;
  }

  task(name: string, options: TaskOptions): Task {
    const meta = { ...options.meta };
    const task: Task = { ...options, name, meta, suites: this.path, file: registered, result: { state: 'skip' } };
    this.tasks.push(task);
    return task;
  }
}

/** The tests of the current file, and the hooks of the setup files, which may be asynchronous. */
export const registered = {
  tasks: [] as Task[],
  setup: new Suite(),
  beforeAll: [] as FileHook[],
  afterAll: [] as (() => unknown)[],
};
let current = registered.setup;

export const TestRunner = { createTaskCollector: withModifiers, getCurrentSuite: (): Suite => current };

export const test = withModifiers(function (name, handler) {
  current.task(name, { ...this, handler });
});

export const it = test;

export const describe = withModifiers(function (_name, declare) {
  current.tasks.push(new Suite(declare, current, this));
});

export function beforeEach(hook: Callback): void {
  current.before.push(hook);
}

export function afterEach(hook: Callback): void {
  current.after.unshift(hook);
}

/** Only for setup files. */
export function beforeAll(hook: FileHook): void {
  registered.beforeAll.push(hook);
}

/** Only for setup files. */
export function afterAll(hook: () => unknown): void {
  registered.afterAll.unshift(hook);
}

/** Replaces `registered` with what these two functions declare. */
export function collectFile(testPath: string, loadTests: () => void, loadSetup?: () => void): void {
  expect.setState({ testPath });
  current = new Suite();
  Object.assign(registered, { tasks: [], setup: current, beforeAll: [], afterAll: [] });
  loadSetup?.();
  const file = new Suite(loadTests);
  registered.tasks = collect(file);
  select(file);
}

/** As in Vitest, the body of a `describe` runs after the code around it. */
function collect(suite: Suite): Task[] {
  current = suite;
  refuseAsync(suite.declare?.());
  return suite.tasks.flatMap((child) => (child instanceof Suite ? collect(child) : child));
}

/** Marks the tests that will run. The others stay skipped. */
function select({ tasks }: Suite): void {
  for (const child of tasks.some(hasOnly) ? tasks.filter(hasOnly) : tasks) {
    const { only, skip, todo } = child instanceof Suite ? child.modifiers : child;
    if (!only && (skip || todo)) continue;
    if (child instanceof Suite) select(child);
    else if (child.handler !== undefined) child.result.state = 'pass';
  }
}

function hasOnly(child: Task | Suite): boolean {
  return child instanceof Suite ? child.modifiers.only === true || child.tasks.some(hasOnly) : child.only === true;
}

/** Runs a test between its file's hooks, and throws the first error. */
export function runTask(task: Task): void {
  expect.setState({ currentTestName: task.name });
  const errors: unknown[] = [];
  const cleanups: Callback[] = [];
  const context = {
    task,
    expect,
    onTestFinished: (hook: Callback) => cleanups.unshift(hook),
    onTestFailed: (hook: Callback) => cleanups.unshift((given) => (errors.length > 0 ? hook(given) : undefined)),
  };
  const call = (callback: Callback): unknown => refuseAsync(callback(context));
  try {
    for (const hook of task.suites.flatMap(({ before }) => before)) {
      const cleanup = call(hook);
      if (typeof cleanup === 'function') cleanups.unshift(cleanup as Callback);
    }
    call(task.handler!);
  } catch (error) {
    errors.push(error);
  }
  try {
    for (const hook of [...task.suites.toReversed().flatMap(({ after }) => after), ...cleanups]) call(hook);
  } catch (error) {
    errors.push(error);
  }
  if (errors.length > 0) throw errors[0];
}
