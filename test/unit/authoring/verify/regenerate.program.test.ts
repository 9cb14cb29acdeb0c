import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { snapshotTests } from '../../../../src/authoring/verify/golden-files.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../support/cli.ts';
import { treeWith } from './copied-tree.ts';

const MISTAKES = 'test/mistakes/01-peer-selection.md';

function regenerate(root: string, ...parts: string[]) {
  const args = ['--import', 'tsx', 'test/release/regenerate.ts', ...parts];
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}

test('the snapshot tests include those that record through a helper', () => {
  const files = snapshotTests(ROOT);
  expect(files).toContain('test/unit/view/plain.test.ts');
  expect(files).toContain('test/unit/learner/language/rules.test.ts');
  expect(files).not.toContain('test/unit/authoring/verify/judge.test.ts');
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
