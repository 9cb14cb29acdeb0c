import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { change, treeWith } from './copied-tree.ts';
import { rumor } from '../../../../test/unit/support/cli.ts';
import { keepSteps } from '../../../../test/unit/support/code-folder.ts';

interface Checked {
  readonly schema: string;
  readonly version: number;
  readonly ready: boolean;
  readonly steps: readonly { readonly step: number; readonly seconds: number; readonly passed: number; readonly tests: number; readonly problems: readonly string[] }[];
}

async function check(root: string): Promise<{ code: number | null; said: Checked }> {
  const { code, stdout } = await rumor(['check', '--json'], {}, root);
  return { code, said: JSON.parse(stdout) as Checked };
}

test('check says for programs that nothing is wrong, and where a solution or a starter is broken', async () => {
  const root = treeWith();
  keepSteps(root, 1);
  const right = await check(root);
  expect([right.code, right.said.schema, right.said.version, right.said.ready]).toEqual([0, 'rumor-has-it/check', 1, true]);
  expect(right.said.steps).toMatchObject([{ step: 1, folder: STEPS[0]!.folder, problems: [] }]);
  expect(right.said.steps[0]!.tests).toBeGreaterThan(0);
  expect(right.said.steps[0]!.passed).toBe(right.said.steps[0]!.tests);

  keepSteps(root, 2);
  change(root, ['solutions/01-peer-selection/select-peers.ts', 'random.int(last + 1)', 'random.int(last)']);
  change(root, ['steps/02-push/push.ts', 'Step 02', 'Step two']);
  const { code, said } = await check(root);
  expect([code, said.ready]).toEqual([1, false]);
  const [first, second] = said.steps;
  expect(first!.passed).toBeLessThan(first!.tests);
  expect(first!.problems[0]).toMatch(/^the solution fails ".+": given .*\nyour code /);
  expect(second!.problems).toContainEqual(expect.stringMatching(/^steps.02-push.push.ts has been edited.*node rumor check 2$/));
  expect(second!.problems.join()).not.toContain('reset');
});

test('check is not ready while the slides cannot be shown', async () => {
  const root = treeWith();
  keepSteps(root, 1);
  mkdirSync(join(root, 'slides'), { recursive: true });
  writeFileSync(join(root, 'slides', 'index.html'), '');
  const slides = expect.stringContaining('slides/sections.ts is missing');
  expect(await check(root)).toMatchObject({ code: 1, said: { ready: false, slides } });
});
