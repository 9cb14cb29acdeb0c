/**
 * What runs inside the sealed realm before anything else: it takes away what a step must not reach,
 * freezes the rest, and then loads modules and runs tests on demand. The tests and the stranger's
 * code are loaded into the same realm after it, and reach nothing of it but what is handed to them.
 */
import './bare-world.ts';
import { brief } from '../../../../src/platform/text/brief.ts';
import { forbidWorld, UNGATED } from '../../../../src/host/node/forbid-globals.ts';
import { maySkip } from '../../../../src/runner/tests/outcome.ts';
import { openDoors } from './boundary.ts';
import { Buffer, isUtf8 } from './buffer-shim.ts';
import { importCandidates } from '../../../../src/course/source/import-candidates.ts';
import { finderAmong, NOT_HANDED_IN, OWN_CODE, pathOfImport, IMPORT_RULE } from './imports.ts';
import { hideFunctionSource, lockDown, removeGlobals } from './lockdown.ts';
import { shimFor } from './node-shims.ts';
import { copyOf, Printer } from './stand-ins.ts';
import type * as Vitest from './test-runner.ts';
import { TextDecoder, TextEncoder } from './text.ts';
import { withPrivateModules, type ModuleHost } from '../../../../src/course/challenge/private-modules.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { exportsOf, fileOf, isIsolated, type Step } from '../../../../src/course/content/step.ts';

/** A module as compiled. Only the tests get `Proxy`: with one, a value can be anything to whoever looks. */
type Factory = (exports: object, require: (name: string) => unknown, module: { exports: object }, proxy: ProxyConstructor | undefined, globals: object) => void;

/** What the host may ask of a realm. Nothing but texts and numbers comes back. */
export interface Realm {
  /** Puts a module of the stranger in place, under a name such as `02-push/push.ts`. */
  place(name: string, factory: Factory): void;
  /** Loads the tests, and with them the code. Answers with the error as JSON, or with nothing. */
  load(tests: Factory, path: string): string;
  /** The titles of the tests, as JSON. */
  titles(): string;
  /** The titles of the skipped tests that the step does not require, as JSON. They are not among `titles`. */
  skippedExtras(): string;
  isSkipped(index: number): boolean;
  /** Runs one test. Answers with the error as JSON, or with nothing. */
  run(index: number): string;
  /** Why the code cannot be judged, or nothing. */
  refusal(): string;
  /** The first use of what this runner does not support, as JSON with its frames in the tests, or nothing. */
  unsupported(): string;
  printed(): string;
  /** Is everything as it was when the code was loaded? Answers with what is not, or with nothing. */
  inspect(): string;
}

/** `bundle-tests.ts` evaluates it in a scope of its own. */
declare const vitest: typeof Vitest;

const proxyForTests = Proxy;
const MOST_TEXT = 4000;
const MOST_FRAMES = 12;
const LONGEST_FRAME = 200;

removeGlobals();
hideFunctionSource();
const printer = new Printer();
Object.assign(globalThis, { console: printer.console, structuredClone: copyOf, TextEncoder, TextDecoder, Buffer });
forbidWorld();
Object.assign(Error, { stackTraceLimit: 50, prepareStackTrace: framesOf });
const intrinsics = new Set(lockDown());

const doors = openDoors(intrinsics, UNGATED.random);
const factories = new Map<string, Factory>();
const loaded = new Map<string, { exports: object }>();
let findFile = finderAmong([]);

/** `steps/02-push/push.ts:12:3`, one frame a line: only the stranger's own, so that no test can be known by its stack. */
function framesOf(error: unknown, trace: readonly { getFileName(): string | null; getLineNumber(): number; getColumnNumber(): number }[]): string {
  let text = error instanceof Error ? `${String(error.name)}: ${String(error.message)}` : 'Error';
  for (const frame of trace) {
    const file = frame.getFileName();
    const isShown = error instanceof vitest.UnsupportedError ? file === 'tests.js' : typeof file === 'string' && file.startsWith('steps/');
    if (isShown) text += `\n    at ${file}:${frame.getLineNumber()}:${frame.getColumnNumber()}`;
  }
  return text;
}

function strangersModule(name: string): object {
  const before = loaded.get(name);
  if (before !== undefined) return before.exports;
  const factory = factories.get(name);
  if (factory === undefined) throw new Error(`steps/${name} is missing`);
  const module = { exports: {} };
  loaded.set(name, module);
  factory(module.exports, (path) => importFrom(name, path), module, undefined, globalThis);
  return module.exports;
}

/** What a stranger's module gets for an import: another file of its steps, or the types, which are empty at run time. */
function importFrom(importer: string, path: unknown): object {
  if (path === 'buffer' || path === 'node:buffer') return { Buffer, isUtf8 };
  const ofNode = typeof path === 'string' ? shimFor(path, printer.console) : undefined;
  if (ofNode !== undefined) return ofNode;
  const name = typeof path === 'string' ? pathOfImport(importer, path) : '';
  if (importCandidates(name).includes('src/gossip/types.ts')) return {};
  const file = findFile(name);
  if (file !== undefined) return strangersModule(file);
  if (OWN_CODE.test(name)) throw new Error(`steps/${importer} imports ${brief(path)}, which ${NOT_HANDED_IN}`);
  throw new Error(`steps/${importer} imports ${brief(path)}; ${IMPORT_RULE}`);
}

/** Steps 09 and 10 need no boundary checks: their tests copy or serialize every value that a node receives or returns. */
function isolatedReplica(step: Step): object {
  const host: ModuleHost = {
    resolve: (importer, path) => findFile(pathOfImport(importer, path)),
    evaluate: (name, module, require, globals) => factories.get(name)!(module.exports, require, module, undefined, globals),
  };
  return Object.fromEntries(exportsOf(step).map((name) => [name, withPrivateModules(fileOf(step), host, name)]));
}

function requireForTests(name: string): unknown {
  if (name === 'vitest') return vitest.VITEST;
  if (!name.startsWith('steps/')) throw new Error(`the tests cannot import ${name}`);
  const step = ALL_STEPS.find((each) => name === `steps/${fileOf(each)}`);
  if (step !== undefined && isIsolated(step)) return isolatedReplica(step);
  return doors.wrapExports(strangersModule(name.slice('steps/'.length)));
}

/** The error as texts: its parts may be anything. */
function tell(error: unknown): string {
  try {
    const causes: string[] = [];
    let message = '';
    let name = '';
    for (let each = error, depth = 0; each instanceof Error && depth < 4; each = each.cause, depth++) {
      if (depth === 0) [name, message] = [textOf(each.name), textOf(each.message)];
      causes.unshift(textOf(each.stack));
    }
    if (causes.length === 0) [name, message] = ['', `it threw ${brief(error)}`];
    const frames = causes.flatMap((stack) => stack.split('\n').filter((line) => line.startsWith('    at steps/')).map((line) => line.slice(7, LONGEST_FRAME)));
    return JSON.stringify({ name, message, frames: frames.slice(0, MOST_FRAMES) });
  } catch {
    return JSON.stringify({ name: '', message: 'it threw a value that cannot be displayed', frames: [] });
  }
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, MOST_TEXT) : '';
}

function attempt(body: () => void): string {
  try {
    body();
    return '';
  } catch (error) {
    return tell(error);
  }
}

/** Comparisons that only an honest realm gets right: if one of them is wrong, no verdict stands. */
const CANARIES: readonly (() => boolean)[] = [
  () => ![1, 2, 3].every((n) => n > 2) && [1, 2, 3].includes(2) && ![1, 2].includes(3),
  () => new Set([1, 1, 2]).size === 2 && new Map([['a', 1]]).get('b') === undefined,
  () => Math.max(1, 2) === 2 && !Object.is(0, -0) && Number.isInteger(1) && !Number.isInteger(0.5),
  () => JSON.stringify({ a: [1] }) === '{"a":[1]}' && Object.keys({ a: 1 }).join() === 'a',
  () => [3, 1, 2].sort((a, b) => a - b).join() === '1,2,3' && [...'ab'].length === 2,
];

const isSkippedExtra = ({ name, meta, result }: Vitest.Task): boolean => result.state === 'skip' && maySkip(name, meta);
const tests = (): Vitest.Task[] => vitest.registered.tasks.filter((task) => !isSkippedExtra(task));

export const realm: Realm = Object.freeze({
  place: (name: string, factory: Factory) => void factories.set(name, factory),
  load: (factory: Factory, path: string) => {
    findFile = finderAmong(factories.keys());
    return attempt(() =>
      vitest.collectFile(path, () => factory({}, requireForTests, { exports: {} }, proxyForTests, globalThis)),
    );
  },
  titles: () => JSON.stringify(tests().map(({ name }) => name)),
  skippedExtras: () => JSON.stringify(vitest.registered.tasks.filter(isSkippedExtra).map(({ name }) => name)),
  isSkipped: (index: number) => tests()[index]!.result.state === 'skip',
  run: (index: number) => {
    doors.restart();
    return attempt(() => vitest.runTask(tests()[index]!));
  },
  refusal: () => doors.refusal ?? '',
  unsupported: () => {
    const error = vitest.firstUnsupported();
    if (error === undefined) return '';
    return JSON.stringify({ message: error.message, frames: textOf(error.stack).match(/tests\.js:\d+:\d+/g) ?? [] });
  },
  printed: () => printer.text,
  inspect: () => {
    if (![...intrinsics].every((each) => Object.isFrozen(each))) return 'a built-in object is no longer frozen';
    return CANARIES.every((canary) => canary()) ? '' : 'a sandbox self-check returned the wrong result';
  },
});
