import { expect, test } from 'vitest';
import { searchSmallWorlds } from '../../../../src/authoring/verify/counterexamples/small-worlds.ts';
import { STEPS } from '../../../../src/course/content/steps.ts';
import { treeWith } from './copied-tree.ts';

test('small worlds show known mistakes, and accuse a solution that is broken', async () => {
  const root = treeWith([
    'solutions/03-merge/merge.ts',
    'update.writer > current.writer',
    'update.writer < current.writer',
  ]);
  const { findings, shown } = await searchSmallWorlds(root, [STEPS[0]!, STEPS[2]!]);
  expect(findings).toContainEqual({
    where: 'solutions/03-merge/merge.ts',
    problem: expect.stringContaining('should be correct, but violates an invariant: a node holds door = green'),
  });
  expect(shown.size).toBeGreaterThan(0);
});
