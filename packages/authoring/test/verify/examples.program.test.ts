import { expect, test } from 'vitest';
import { checkExamples } from '../../verify/examples.ts';
import { Runners } from '../../verify/pooled-test-runner.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { testFileOf } from '../../../../src/course/content/step.ts';
import { treeWith } from './copied-tree.ts';

const step = STEPS[2]!;

test('finds examples that cannot fail, are stricter than their check, or need another gap', async () => {
  const root = treeWith(
    [testFileOf(step), "color('red', 3, 4))).toBe(false)", "color('red', 3, 4))).not.toBe(7)"],
    [testFileOf(step), "color('red', 9, 4))).toBe(true)", "color('blue', 10, 4))).toBe(false)"],
    [testFileOf(step), "  expect(isNewer(color('red', 1, 0), undefined))", '  merge(new Map(), []);\n$&'],
  );
  const runners = new Runners(root, 1);
  const findings = await checkExamples(root, step, runners).finally(() => runners.close());
  expect(findings.map(({ problem }) => problem).sort()).toEqual([
    expect.stringMatching(/“compares versions as numbers.*” fails on the mistake at test.*, but its check passes$/),
    expect.stringMatching(/“prefers any update to none” fails on the solution without gap 2, but its check passes$/),
    expect.stringMatching(/“says an update is not newer than itself” fails on no known mistake/),
  ]);
});
