import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findBrokenSimulations } from '../../../src/deck/broken-simulations.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { mistakeOf } from '../../../src/explore/liar/liar-code.ts';
import { liarsOf } from '../../../src/explore/liar/liars.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { ROOT } from '../support/cli.ts';
import { temporaryFolder } from '../support/code-folder.ts';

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
  expect(() => liarsOf(STEPS[2]!).map((liar) => mistakeOf(root, STEPS[2]!, liar))).toThrow(UsageError);
});

test('reports a mistakes file with the wrong extension', () => {
  const root = copy();
  renameSync(join(root, 'test/mistakes/03-merge.md'), join(root, 'test/mistakes/03-merge.txt'));
  expect(findBrokenSimulations(root)).toEqual([expect.stringContaining('but test/mistakes/03-merge.txt exists')]);
  expect(() => mistakeOf(root, STEPS[2]!, liarsOf(STEPS[2]!)[0]!)).toThrow('03-merge.txt');
});

test('a slide can name a mistake by its earlier heading', () => {
  const root = copy();
  const slides = ['Forgets what has cooled', 'Forgets'].map((name) => `<gossip-sim step="4" mistake="${name}">`);
  writeFileSync(join(root, 'slides/content/custom.md'), slides.join('\n'));
  expect(findBrokenSimulations(root)).toEqual([expect.stringContaining('has no heading “Forgets”')]);
});
