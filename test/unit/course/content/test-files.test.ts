import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runsTest } from '../../../../src/course/content/declared-tests.ts';
import { ALL_STEPS } from '../../../../src/course/content/steps.ts';
import { testProblems } from '../../../../src/course/content/test-problems.ts';
import { currentTests } from '../../../../src/course/content/test-files.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { slashed } from '../../../../src/platform/fs/slashed.ts';

function problemsIn(source: string): string[] {
  const root = temporaryFolder();
  replaceFile(join(root, 'test/01-peer-selection.test.ts'), source);
  replaceFile(join(root, 'test/support/own.ts'), 'import { vi } from "vitest";\nexport const spy = vi.fn();');
  return testProblems(root, ALL_STEPS[0]!).map(({ where, problem }) => `${where}: ${problem}`);
}

test.each([
  ["test('mine', () => {\n  expect(f).toMatchSnapshot();\n});", /ts:2: .*Vitest's toMatchSnapshot,/],
  ["test('mine', { fails: true }, f);", /ts:1: .*Vitest's fails,/],
  ['expect.soft(1).toBe(2);', /ts:1: .*Vitest's expect.soft,/],
  ["\ntest.only.fails('mine', f);", /ts:2: .*Vitest's test.only.fails,/],
  ["test.each`a`('mine', f);", /ts:1: .*Vitest's test.each with a template,/],
  ["\ntest('mine', async () => {\n  await f();\n});", /ts:2: .*must be synchronous/],
  ["test('mine', () => Promise.resolve().then(f));", /ts:1: .*must be synchronous/],
  ["\ntest('mine', () => {", /ts:2: has a syntax error/],
  ["import { beforeAll as first } from 'vitest';\n\nfirst(f);", /ts:3: .*Vitest's beforeAll,/],
  ["import { spy } from './support/own.ts';", /^test\/support\/own.ts:2: .*Vitest's vi/],
])('names what the grader cannot run in %j', (source, message) => {
  expect(problemsIn(source)).toEqual([expect.stringMatching(message)]);
});

test('accepts everyday Vitest, types and unused imports', () => {
  const source =
    "import { it, expect, vi, type Mock } from 'vitest';\n// vi.fn()\n" +
    "it.each([1])('async ()', () => expect(asyncLike(a)).not.toThrow());";
  expect(problemsIn(source)).toEqual([]);
});

test('saving a step is not a change of the tests, which would discard the warm process', () => {
  const watched = [...currentTests(ROOT).stamps.keys()].map((file) => slashed(file.slice(ROOT.length)));
  expect(watched).toContain('/test/support/step-test.ts');
  expect(watched.filter((file) => file.startsWith('/steps/'))).toEqual([]);
});

test('knows which tests a file runs, including generated titles and skipped groups', () => {
  const source = [
    "test.each([\n  f(0),\n  1,\n])('version %i (or so)', f);",
    "test.skip.each([0])('skipped %i', f);",
    "describe.skip('next year', () => {\n  test('parked', () => {\n  });\n  test('also parked', f);\n});",
    "test('last', f);",
  ].join('\n');
  const names = ['version 1 (or so)', 'skipped 0', 'parked', 'also parked', 'last', 'mine'];
  expect(names.filter((name) => runsTest(source, name))).toEqual(['version 1 (or so)', 'last']);
});
