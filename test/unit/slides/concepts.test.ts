import { expect, test } from 'vitest';
import { looksOf } from '../../../src/canvas/draw/looks.ts';
import { BLUE } from '../../../src/canvas/draw/palette.ts';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { roundsToReachAll } from '../sim/phone-call-model.ts';
import { picture } from './runs.ts';

test.each(['push', 'pull', 'push-pull'] as const)('the slide gives the simulated mean rounds for %s', (style) => {
  const row = new RegExp(`^\\| \\*${style}\\* .* (\\d+) \\|$`, 'im').exec(readText(ROOT, 'slides/content/push.md'))!;
  const runs = Array.from({ length: 100 }, (_, seed) => roundsToReachAll(style, 1000, new SeededRandom(seed, 0)));
  expect(Number(row[1])).toBe(Math.round(runs.reduce((sum, rounds) => sum + rounds) / runs.length));
});

test('blue means only "removed", in every view', () => {
  const names = ['calls', 'values', 'decay', 'kill', 'slow'] as const;
  const looks = names.flatMap((name) => looksOf(picture(name, { writes: '1:0:a 2:0:b 3:0:c 4:0:d' }).film!, false).all);
  expect(looks.filter(({ color }) => color === BLUE).map(({ word }) => word)).toEqual(['removed']);
});
