import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/steps.ts';
import { currentTests, testProblems } from '../../../../src/course/content/test-files.ts';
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
  ["import { expect } from 'vitest';\ntest('mine', () => {\n  expect(1);\n});", /ts:3: the test "mine".*Use ensure\(/],
  ["import { expect as must } from 'vitest';\ntest('other', f);\nfunction f() {\n  must(1);\n}", /ts:4: this line/],
  ["import { spy } from './support/own.ts';", /^test\/support\/own.ts:2: .*Vitest's vi/],
])('names what the grader cannot run in %j', (source, message) => {
  expect(problemsIn(source)).toEqual([expect.stringMatching(message)]);
});

test('accepts test, types and unused imports', () => {
  const source = "import { test, expect, type Mock } from 'vitest';\n// expect(1)\ntest('as you expect.', f);";
  expect(problemsIn(source)).toEqual([]);
});

test('saving a step is not a change of the tests, which would discard the spare process', () => {
  const watched = [...currentTests(ROOT).stamps.keys()].map((file) => slashed(file.slice(ROOT.length)));
  expect(watched).toContain('/test/support/step-test.ts');
  expect(watched.filter((file) => file.startsWith('/steps/'))).toEqual([]);
});
