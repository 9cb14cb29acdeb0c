import { expect, test } from 'vitest';
import { searchVariants } from '../../verify/counterexamples/search-variants.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { treeWith } from './copied-tree.ts';

test('finds counterexamples for known mistakes, and reports a broken solution', async () => {
  const root = treeWith([
    'solutions/03-merge/merge.ts',
    'update.writer > current.writer',
    'update.writer < current.writer',
  ]);
  const { findings, shown } = await searchVariants(root, [STEPS[0]!, STEPS[2]!]);
  expect(findings).toContainEqual({
    where: 'solutions/03-merge/merge.ts',
    problem: expect.stringContaining('should be correct, but violates an invariant: a node holds door="green"'),
  });
  expect(shown.size).toBeGreaterThan(0);
});
