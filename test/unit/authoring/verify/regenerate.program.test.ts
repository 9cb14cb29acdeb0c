import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { snapshotTests } from '../../../../src/authoring/verify/golden-files.ts';
import { readText } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/steps.ts';
import { mistakesFile } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../support/cli.ts';
import { treeWith } from './copied-tree.ts';

const MISTAKES = 'test/mistakes/01-peer-selection.md';

function regenerate(root: string, part: string) {
  const args = ['--import', 'tsx', 'test/release/regenerate.ts', part];
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}

test('the snapshot tests include those that record through a helper', () => {
  const files = snapshotTests(ROOT);
  expect(files).toContain('test/unit/view/plain.test.ts');
  expect(files).toContain('test/unit/learner/language/rules.test.ts');
  expect(files).not.toContain('test/unit/authoring/verify/judge.test.ts');
});

test('a named part is regenerated alone', () => {
  const root = treeWith([MISTAKES, '  your code  ', '  outdated  '], ['docs/commands.md', '## Index', '## Outdated']);
  for (const step of ALL_STEPS.slice(1)) writeFileSync(join(root, mistakesFile(step)), '');
  expect(regenerate(root, 'messages')).toMatchObject({ status: 0, stderr: '' });
  expect(readText(root, MISTAKES)).toBe(readText(ROOT, MISTAKES));
  expect(readText(root, 'docs/commands.md')).toContain('## Outdated');
});

test('an unknown part is rejected with the list of parts', () => {
  expect(regenerate(ROOT, 'pictures')).toMatchObject({ status: 2, stderr: expect.stringContaining('images') });
});
