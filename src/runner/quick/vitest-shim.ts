/**
 * Collects and runs a step's tests without Vitest, whose own runner needs an event loop that the grader's sandbox
 * lacks. `vitest-module.ts` has the part that tests may import.
 */
import { MUST_BE_SYNCHRONOUS } from '../../course/content/declared-tests.ts';
import type { StepTestMeta } from '../tests/outcome.ts';
import { expect, setRunning } from './expect.ts';
import { checkOptions, parseArguments, withModifiers, type Modifiers } from './modifiers.ts';
import { onlyThese, refuse, refuseFeature, UnsupportedError } from './unsupported.ts';

type Callback = (context: { readonly task: Task; readonly expect: typeof expect }) => unknown;

type FileHook = (context: object, file: Task['file']) => unknown;

interface TaskOptions extends Modifiers {
  readonly handler?: Callback | undefined;
  readonly meta?: StepTestMeta;
}

export interface Task {
  readonly name: string;
  readonly meta: StepTestMeta;
  readonly handler: Callback | undefined;
  readonly modifiers: Modifiers;
  /** The file, and then each `describe` around the test. */
  readonly suites: readonly Suite[];
  readonly file: { readonly name: string; readonly tasks: readonly Task[] };
  mode: 'run' | 'skip' | 'todo';
  readonly result: { state: 'run' | 'pass' | 'fail' | 'skip' };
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

  task(name: string, { handler, meta, ...modifiers }: TaskOptions): Task {
    checkOptions(modifiers);
    const task = onlyThese<Task>("Vitest's task.", {
      name,
      meta: { ...meta },
      handler,
      modifiers,
      suites: this.path,
      file: registered,
      mode: modifiers.todo === true || handler === undefined ? 'todo' : 'skip',
      result: onlyThese("Vitest's task.result.", { state: 'skip' }),
    });
    this.tasks.push(task);
    return task;
  }
}

/** The tests of the current file, and the hooks of the setup files, which may be asynchronous. */
export const registered = onlyThese("Vitest's task.file.", {
  name: '',
  tasks: [] as Task[],
  setup: new Suite(),
  beforeAll: [] as FileHook[],
  afterAll: [] as (() => unknown)[],
});
/** Undefined once the file has been collected. */
let current: Suite | undefined;

function currentSuite(): Suite {
  return current ?? refuse('declares a test or a hook while a test is running');
}

export const TestRunner = onlyThese("Vitest's TestRunner.", {
  createTaskCollector: (declare: Parameters<typeof withModifiers>[0]) => withModifiers(declare),
  getCurrentSuite: currentSuite,
});

export const test = withModifiers(function (name, ...rest) {
  const { options, body } = parseArguments(rest);
  checkOptions(options);
  currentSuite().task(name, { ...this, ...options, handler: body });
});

export const describe = withModifiers(function (name, ...rest) {
  const { options, body } = parseArguments(rest);
  checkOptions(options);
  const modifiers: Modifiers = { ...this, ...options, ...(body === undefined && { todo: true }) };
  // Vitest fails the whole file for this.
  const ifEmpty = new UnsupportedError(`has no tests in the group "${name}"`);
  function declare(): void {
    callSynchronously(() => body?.(test));
    if (suite.tasks.length === 0 && !modifiers.skip && !modifiers.todo) refuse(ifEmpty);
  }
  const suite: Suite = new Suite(declare, currentSuite(), modifiers);
  currentSuite().tasks.push(suite);
}, 'describe');

export function beforeEach(hook: Callback, timeout?: number): void {
  checkOptions({ timeout });
  currentSuite().before.push(hook);
}

export function afterEach(hook: Callback, timeout?: number): void {
  checkOptions({ timeout });
  currentSuite().after.unshift(hook);
}

/** Only for setup files. */
export function beforeAll(hook: FileHook): void {
  if (current !== registered.setup) refuseFeature("Vitest's beforeAll");
  registered.beforeAll.push(hook);
}

/** Only for setup files. */
export function afterAll(hook: () => unknown): void {
  if (current !== registered.setup) refuseFeature("Vitest's afterAll");
  registered.afterAll.unshift(hook);
}

/** Replaces `registered` with what these two functions declare. */
export function collectFile(testPath: string, loadTests: () => void, loadSetup?: () => void): void {
  setRunning({ testPath });
  current = new Suite();
  Object.assign(registered, { name: testPath, tasks: [], setup: current, beforeAll: [], afterAll: [] });
  loadSetup?.();
  const file = new Suite(loadTests);
  registered.tasks = collect(file);
  current = undefined;
  select(file);
}

/** As in Vitest, the body of a `describe` runs after the code around it. */
function collect(suite: Suite): Task[] {
  current = suite;
  suite.declare?.();
  return suite.tasks.flatMap((child) => (child instanceof Suite ? collect(child) : child));
}

/** Marks the tests that will run. The others stay skipped. */
function select({ tasks }: Suite): void {
  for (const child of tasks.some(hasOnly) ? tasks.filter(hasOnly) : tasks) {
    const { only, skip, todo } = child.modifiers;
    if (!only && (skip || todo)) continue;
    if (child instanceof Suite) select(child);
    else if (child.handler !== undefined) {
      child.mode = 'run';
      child.result.state = 'run';
    }
  }
}

function hasOnly(child: Task | Suite): boolean {
  return child.modifiers.only === true || (child instanceof Suite && child.tasks.some(hasOnly));
}

/** Runs a test between its file's hooks, in Vitest's order, and throws the first error. */
export function runTask(task: Task): void {
  setRunning({ currentTestName: task.name });
  const errors: unknown[] = [];
  const [cleanups, onFinished, onFailed]: [Callback[], Callback[], Callback[]] = [[], [], []];
  const context = onlyThese("Vitest's context.", {
    task,
    expect,
    onTestFinished: (hook: Callback) => void onFinished.unshift(hook),
    onTestFailed: (hook: Callback) => void onFailed.unshift(hook),
  });
  const call = (callback: Callback): unknown => callSynchronously(() => callback(context));
  function attempt(part: () => unknown): void {
    try {
      part();
    } catch (error) {
      errors.push(error);
    }
    task.result.state = errors.length > 0 ? 'fail' : 'pass';
  }

  attempt(() => {
    for (const hook of task.suites.flatMap(({ before }) => before)) {
      const cleanup = call(hook);
      if (typeof cleanup === 'function') cleanups.unshift(cleanup as Callback);
    }
    call(task.handler!);
  });
  attempt(() => [...task.suites.toReversed().flatMap(({ after }) => after), ...cleanups].forEach(call));
  for (const hook of onFinished) attempt(() => call(hook));
  if (errors.length > 0) for (const hook of onFailed) attempt(() => call(hook));
  if (errors.length > 0) throw errors[0];
}

/** Vitest would wait for anything with a `then`. */
function callSynchronously(callback: () => unknown): unknown {
  const result = callback();
  return typeof Object(result).then === 'function' ? refuse(MUST_BE_SYNCHRONOUS) : result;
}
