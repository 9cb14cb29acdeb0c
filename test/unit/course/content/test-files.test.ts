import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runsTest } from '../../../../src/course/content/declared-tests.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { testSyntaxErrors } from '../../../../src/course/content/test-syntax.ts';
import { currentTests } from '../../../../src/course/content/test-files.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { slashed } from '../../../../src/platform/fs/slashed.ts';

test('names the line of a syntax error in the tests', () => {
  const root = temporaryFolder();
  replaceFile(join(root, 'test/01-peer-selection.test.ts'), "\ntest('mine', () => {");
  expect(testSyntaxErrors(root, ALL_STEPS[0]!)).toEqual([
    { where: 'test/01-peer-selection.test.ts:2', problem: expect.stringContaining('has a syntax error') },
  ]);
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
