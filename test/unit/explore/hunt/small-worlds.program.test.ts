import { expect, onTestFinished, test } from 'vitest';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { openHunter, tellSmallWorlds } from '../../../../src/explore/hunt/small-worlds.ts';
import { textOf } from '../../../../src/terminal/line.ts';
import { solutionsWith } from '../../support/code-folder.ts';
import { mistaken } from '../../support/variants.ts';

const step = STEPS[3]!;

test('a hunter finds one mistake after the other, and nothing where all is right', async () => {
  const hunter = openHunter();
  onTestFinished(hunter.close);
  const source = mistaken(step, 'Judges by what it knew before the push');
  const wrong = await hunter.smallWorldFor({ step, code: solutionsWith(fileOf(step), () => source), width: 80 });
  expect(wrong!.map(textOf).join('\n')).toMatch(/round 2 .*\n(.*\n)+.*!! this is wrong/);
  const right = solutionsWith(fileOf(step), (text) => `${text}\n`);
  expect(await hunter.smallWorldFor({ step, code: right })).toBeUndefined();
});

test('whoever asks about all small worlds reads how far was looked', async () => {
  const lines = await tellSmallWorlds({ step: STEPS[2]!, code: solutionsWith(fileOf(step), (text) => `${text}\n`) });
  expect(textOf(lines[0]!)).toMatch(/^No bug found in [\d,]+ states/);
  expect(textOf(lines[2]!)).toBe('It replayed each with other random choices and message orders, two at a time.');
});
