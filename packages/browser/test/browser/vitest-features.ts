/**
 * One line of a test file for each feature. `accepts('')` is false, and `guarded` is the course's `test`. A title
 * starts with the result that Vitest gives.
 */
const FAIL = "expect(accepts('')).toBe(true)";

export const SUPPORTED: Readonly<Record<string, string>> = {
  'a generous timeout': `test('fail: a', () => ${FAIL}, 5000); guarded('pass: b', { timeout: 9000 }, () => {});`,
  'options that skip': `test('skip: a', { skip: true }, () => ${FAIL}); test('skip: b'); describe('later');`,
  'a function as a title': "describe(accepts, () => test.each([[1, 2]])('pass: %i%% of $1', () => {}));",
  'a namespace import': `vitest.it('fail: a', () => vitest.expect(accepts('')).toBe(true));`,
  "chai's assertions":
    "test('fail: a', () => chai.assert.isTrue(accepts(''))); test('pass: b', () => void expect(1).to.be.ok);",
  'failing on purpose':
    "test('fail: a', () => expect.fail('no')); test('fail: b', () => expect.unreachable());" +
    "test('fail: c', () => expect.assert(accepts('')));",
  'a failing cleanup': `test('fail: a', ({ onTestFinished }) => onTestFinished(() => ${FAIL}));`,
  'the order of hooks':
    "const log = []; beforeEach(() => () => log.push('cleanup'));" +
    'afterEach(({ task }) => void log.push(task.result.state));' +
    `test('fail: a', (it) => { it.onTestFailed(() => log.push('failed'));` +
    `it.onTestFinished(() => log.push('finished')); ${FAIL}; });` +
    "test('pass: b', () => expect(log).toEqual(['fail', 'cleanup', 'finished', 'failed']));",
  'only inside a skipped group': "describe.skip('a', () => test.only('skip: a', () => {})); test('skip: b', () => {});",
  'unsupported code that never runs': "test.skip('skip: a', async () => vi.fn()); test('pass: b', () => {});",
  'words that only look unsupported': "test('pass: a', () => expect({ rejects: 0, async: 1 }.rejects).toBe(0));",
};

/** Most of these would pass or fail by mistake if a runner ignored the feature. */
export const UNSUPPORTED: Readonly<Record<string, string>> = {
  repeats: "let runs = 0; guarded('a', { repeats: 2 }, () => expect(++runs).toBe(1));",
  retry: "let runs = 0; test('a', { retry: 2 }, () => expect(++runs).toBe(2));",
  'retry in a variable': "const options = { retry: 2 }; describe('a', options, () => test('b', () => {}));",
  fails: `guarded.fails('a', () => ${FAIL});`,
  'a short timeout': "test('a', () => {}, 1);",
  'options after the body': "test('a', () => {}, { retry: 2 });",
  'context.skip': `guarded('a', (context) => { context.skip(); ${FAIL}; });`,
  'a destructured skip': "test('a', ({ skip }) => skip());",
  'context.annotate': "test('a', (context) => void context.annotate('note'));",
  "a task's errors": "afterEach(({ task }) => void task.result.errors); test('a', () => {});",
  vi: "guarded('a', () => expect(vi.fn()).not.toHaveBeenCalled());",
  'vi from a namespace': "guarded('a', () => void vitest['v' + 'i'].fn());",
  'vi in a try block': "guarded('a', () => { try { vi.fn(); } catch {} });",
  'vi where an error is expected': "guarded('a', () => expect(() => vi.fn()).toThrow());",
  beforeAll: `vitest.beforeAll(() => ${FAIL}); test('a', () => {});`,
  'onTestFinished as an import': `test('a', () => vitest.onTestFinished(() => ${FAIL}));`,
  skipIf: "test.skipIf(true)('a', () => {});",
  'test.for': "test.for([1])('a', () => {});",
  'a table': "test.each`a\\n${1}`('a', () => {});",
  concurrent: "describe.concurrent('a', () => test('b', () => {}));",
  'an empty group': "describe('a', () => {}); test('b', () => {});",
  'a test in a test': "test('a', () => test('b', () => {}));",
  'expect.soft': "const { soft } = expect; guarded('a', () => soft(accepts('')).toBe(true));",
  'expect.assertions': "guarded('a', ({ expect: check }) => check.assertions(1));",
  'expect.extend': "expect.extend({}); test('a', () => {});",
  'a snapshot': "guarded('a', () => expect(1).toMatchInlineSnapshot('2'));",
  'a misspelled matcher': "guarded('a', () => void expect(1).to.be.ture);",
  resolves: "guarded('a', () => void expect({ then() {} }).resolves.toBe(1));",
  'an async test': `test('a', async () => { await 0; ${FAIL}; });`,
  'an async helper': `const check = async () => { await 0; ${FAIL}; }; guarded('a', () => void check());`,
  'a promise': `guarded('a', () => void Promise.resolve().then(() => ${FAIL}));`,
  'a microtask': `guarded('a', () => globalThis.queueMicrotask(() => ${FAIL}));`,
  'a timer': `test('a', () => void setTimeout(() => ${FAIL}, 50));`,
  'import.meta.env': "test('a', () => expect(import.meta.env?.MODE).toBeUndefined());",
};

const HEAD = [
  "import * as vitest from 'vitest';",
  "import { afterEach, beforeEach, chai, describe, expect, test, vi } from 'vitest';",
  "import { FEATURE, isNewer } from '../steps/03-merge/merge.ts';",
  "import { test as guarded } from './support/step-test.ts';",
  "const accepts = (key) => isNewer({ key, value: 'red', version: 1, writer: 1 }, undefined);",
];
const FEATURES = Object.entries({ ...SUPPORTED, ...UNSUPPORTED });

/** The code under test exports the name of the one feature to use, so that one build serves them all. */
export const SPECIFICATION = [
  ...HEAD,
  ...FEATURES.map(([name, line]) => `if (FEATURE === ${JSON.stringify(name)}) { ${line} }`),
].join('\n');

export function lineOf(feature: string): number {
  return HEAD.length + FEATURES.findIndex(([name]) => name === feature) + 1;
}
