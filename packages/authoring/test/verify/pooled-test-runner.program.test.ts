import { afterAll, expect, onTestFinished, test } from 'vitest';
import { Runners } from '../../verify/pooled-test-runner.ts';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { firstFailure } from '../../../../src/runner/tests/outcome.ts';
import { treeWith } from './copied-tree.ts';

const runners = new Runners(ROOT, 1);
afterAll(() => runners.close());

// If the quick runner cannot load the tests, verify still passes on Vitest, but takes many times as long.
test.each(ALL_STEPS)("the quick runner loads step $number, and finds the line of its starter's TODO", async (step) => {
  const starter = starterOf(solutionOf(ROOT, step), step.number);
  const [first] = (await runners.runQuickly(step, { source: starter, untilFailure: true, env: {} }))?.tests ?? [];
  expect(first?.failure).toMatchObject({ kind: 'todo', step: step.number });
  expect(starter.split('\n')[first!.place!.line - 1]).toContain('TODO step');
});

test('an open bonus task does not hide a required test below it', async () => {
  const added = "test('bonus: open', () => expect(1).toBe(2));\ntest('added', () => expect(1).toBe(2));\n";
  const root = treeWith(['test/03-merge.test.ts', 'remainingChecks();', `${added}$&`]);
  const inCopy = new Runners(root, 1);
  onTestFinished(() => inCopy.close());
  const step = ALL_STEPS[2]!;
  const outcome = await inCopy.runQuickly(step, { source: solutionOf(root, step), untilFailure: true, env: {} });
  expect(firstFailure(outcome!)?.title).toBe('added');
});
