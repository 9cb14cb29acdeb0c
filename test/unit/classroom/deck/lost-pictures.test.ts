import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lostPictures } from '../../../../src/classroom/deck/lost-pictures.ts';
import { STEPS } from '../../../../src/course/content/steps.ts';
import { mistakeOf } from '../../../../src/explore/liar/liar-code.ts';
import { liarsOf } from '../../../../src/explore/liar/liars.ts';
import { UsageError } from '../../../../src/terminal/usage.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

function copy(): string {
  const root = temporaryFolder();
  for (const part of ['slides/content', 'solutions', 'test/mistakes']) {
    cpSync(join(ROOT, part), join(root, part), { recursive: true });
  }
  return root;
}

test('all pictures of the deck can play', () => {
  expect(lostPictures(ROOT)).toEqual([]);
});

test('after a formatter has run over a solution, the slides and liar name that file', () => {
  const root = copy();
  const file = join(root, 'solutions/03-merge/merge.ts');
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(';', ''));
  expect(lostPictures(root)).toEqual([expect.stringContaining('because solutions/03-merge/merge.ts was edited')]);
  expect(() => liarsOf(STEPS[2]!).map((liar) => mistakeOf(root, STEPS[2]!, liar))).toThrow(UsageError);
});

test('a file of mistakes with another ending is named', () => {
  const root = copy();
  renameSync(join(root, 'test/mistakes/03-merge.md'), join(root, 'test/mistakes/03-merge.txt'));
  expect(lostPictures(root)).toEqual([expect.stringContaining('but test/mistakes/03-merge.txt exists')]);
  expect(() => mistakeOf(root, STEPS[2]!, liarsOf(STEPS[2]!)[0]!)).toThrow('03-merge.txt');
});

test('a slide can name a mistake by its earlier heading', () => {
  const root = copy();
  const slides = ['Forgets what has cooled', 'Forgets'].map((name) => `<gossip-sim step="4" mistake="${name}">`);
  writeFileSync(join(root, 'slides/content/custom.md'), slides.join('\n'));
  expect(lostPictures(root)).toEqual([expect.stringContaining('has no heading “Forgets”')]);
});
