import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findBrokenSimulations } from '../../deck/broken-simulations.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

function copy(): string {
  const root = temporaryFolder();
  for (const part of ['slides/content', 'solutions', 'test/mistakes']) {
    cpSync(join(ROOT, part), join(root, part), { recursive: true });
  }
  return root;
}

test('every simulation in the deck can run', () => {
  expect(findBrokenSimulations(ROOT)).toEqual([]);
});

test('the slides and liar report a solution that was reformatted', () => {
  const root = copy();
  const file = join(root, 'solutions/03-merge/merge.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(';', ''));
  expect(findBrokenSimulations(root)).toEqual([
    expect.stringContaining('because solutions/03-merge/merge.ts was edited'),
  ]);
});

test('reports a mistakes file with the wrong extension', () => {
  const root = copy();
  renameSync(join(root, 'test/mistakes/03-merge.md'), join(root, 'test/mistakes/03-merge.txt'));
  expect(findBrokenSimulations(root)).toEqual([expect.stringContaining('but test/mistakes/03-merge.txt exists')]);
});

test('a slide can name a mistake by its earlier heading', () => {
  const root = copy();
  const slides = ['Forgets what has cooled', 'Forgets'].map((name) => `<gossip-sim step="4" mistake="${name}">`);
  writeFileSync(join(root, 'slides/content/custom.md'), slides.join('\n'));
  expect(findBrokenSimulations(root)).toEqual([expect.stringContaining('has no heading “Forgets”')]);
});
