import { expect, onTestFinished, test } from 'vitest';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { openQuickSearcher, runFullSearch } from '../../../../src/explore/hunt/watch-mode-search.ts';
import { textOf } from '../../../../src/terminal/line.ts';
import { solutionsWith } from '../../support/code-folder.ts';
import { mistakeSource } from '../../support/variants.ts';

const step = STEPS[3]!;

test('consecutive quick searches find a bug, and nothing in correct code', async () => {
  const searcher = openQuickSearcher();
  onTestFinished(searcher.close);
  const source = mistakeSource(step, 'Judges by what it knew before the push');
  const wrong = await searcher.find({ step, code: solutionsWith(fileOf(step), () => source), width: 80 });
  expect(wrong!.map(textOf).join('\n')).toMatch(/round 2 .*\n(.*\n)+.*!! this is wrong/);
  const correct = solutionsWith(fileOf(step), (text) => `${text}\n`);
  expect(await searcher.find({ step, code: correct })).toBeUndefined();
});

test('a full search reports its coverage', async () => {
  const lines = await runFullSearch({ step: STEPS[2]!, code: solutionsWith(fileOf(step), (text) => `${text}\n`) });
  expect(textOf(lines[0]!)).toMatch(/^No bug found in [\d,]+ states/);
  expect(textOf(lines[2]!)).toBe('It replayed each with other random choices and message orders, two at a time.');
});
