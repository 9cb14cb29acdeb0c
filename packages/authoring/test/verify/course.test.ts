/** Gives `npm test` the checks of `node rumor verify --static`. */
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { tellFinding } from '../../verify/finding.ts';
import { verify } from '../../verify/verify.ts';
import { ROOT, COMMANDS } from '../../../../test/unit/support/cli.ts';
import { treeWith } from './copied-tree.ts';

async function problemsIn(root: string, steps = ALL_STEPS) {
  const options = { root, steps, whole: steps === ALL_STEPS, outerSeeds: 0, update: false, quotes: false, runners: 0 };
  const problems: string[] = [];
  for await (const { findings } of verify({ ...options, commands: COMMANDS }))
    problems.push(...findings.map(tellFinding));
  return problems;
}

test('the starters, the lessons and the manual are consistent', async () => {
  expect(await problemsIn(ROOT)).toEqual([]);
});

test('a broken lesson is found', async () => {
  const root = treeWith(['steps/01-peer-selection/README.md', '](', '](missing/']);
  expect(await problemsIn(root, ALL_STEPS.slice(0, 1))).toEqual([expect.stringContaining('missing/')]);
});
