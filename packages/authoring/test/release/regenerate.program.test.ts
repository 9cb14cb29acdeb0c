import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { snapshotTests } from './golden-files.ts';
import { checkArchive } from '../../verify/solution-archive.ts';
import { gapsIn } from '../../../../src/course/content/gaps.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { treeWith } from '../verify/copied-tree.ts';

const MISTAKES = 'test/mistakes/01-peer-selection.md';

function regenerate(root: string, ...parts: string[]) {
  const args = ['--import', 'tsx', 'packages/authoring/test/release/regenerate.ts', ...parts];
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}

test('the snapshot tests include those that record through a helper', () => {
  const files = snapshotTests(ROOT);
  expect(files).toContain('test/unit/terminal-viewer/plain.test.ts');
  expect(files).toContain('test/unit/learner/language/rules.test.ts');
  expect(files).not.toContain('packages/authoring/test/verify/judge.test.ts');
});

test('a named part and step is regenerated alone', () => {
  const otherStep = 'test/mistakes/02-push.md';
  const root = treeWith(
    [MISTAKES, '  your code  ', '  outdated  '],
    [otherStep, '  your code  ', '  outdated  '],
    ['docs/commands.md', '## Index', '## Outdated'],
  );
  expect(regenerate(root, 'messages', '1')).toMatchObject({ status: 0, stderr: '' });
  expect(readText(root, otherStep)).toContain('  outdated  ');
  expect(readText(root, MISTAKES)).toBe(readText(ROOT, MISTAKES));
  expect(readText(root, 'docs/commands.md')).toContain('## Outdated');
});

test('an unknown part is rejected with the list of parts', () => {
  expect(regenerate(ROOT, 'pictures')).toMatchObject({ status: 2, stderr: expect.stringContaining('images') });
  expect(regenerate(ROOT, 'messages', '99').status).toBe(2);
  expect(regenerate(ROOT, 'quotes', '3').status).toBe(2);
});

test('a reworded marker reaches the starter, and must be mapped for the files that learners have', () => {
  const step = ALL_STEPS[1]!;
  const { wording } = gapsIn(solutionOf(ROOT, step))[0]!;
  const root = treeWith([`solutions/${fileOf(step)}`, `here: ${wording}`, 'here: spread it']);
  expect(checkArchive(root, step)[0]?.problem).toContain('npm run regenerate starters');
  expect(regenerate(root, 'starters').status).toBe(0);
  expect(readText(root, `steps/${fileOf(step)}`)).toContain('here: spread it');
  expect(checkArchive(root, step)[0]?.problem).toMatch(/renamed-tasks\.ts, map '.+' to 'spread it'/);
});
