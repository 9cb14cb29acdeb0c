import { expect, test } from 'vitest';
import { figuresOf } from '../../player/model/figures.ts';
import { linesOf } from '../../../canvas/drawing/curves.ts';
import { COLORS } from '../../../canvas/drawing/palette.ts';
import { filesIn, readText } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { roundsToReachAll } from '../../../../test/unit/sim/phone-call-model.ts';
import { endOf, looksOf, picture } from '../../../canvas/test/runs.ts';
import { isDying, lookOf } from '../../../canvas/drawing/looks.ts';
import { sceneOf } from '../../../../src/recording/views/scene.ts';

test.each(['push', 'pull', 'push-pull'] as const)('the slide gives the simulated mean rounds for %s', (style) => {
  const row = new RegExp(`^\\| \\*${style}\\* .* (\\d+) \\|$`, 'im').exec(readText(ROOT, 'slides/content/push.md'))!;
  const runs = Array.from({ length: 100 }, (_, seed) => roundsToReachAll(style, 1000, new SeededRandom(seed, 0)));
  expect(Number(row[1])).toBe(Math.round(runs.reduce((sum, rounds) => sum + rounds) / runs.length));
});

test('dark blue means only "cooled", in every view', () => {
  const names = ['calls', 'values', 'decay', 'kill', 'slow'] as const;
  const looks = names.flatMap((name) => looksOf(picture(name, { writes: '1:0:a 2:0:b 3:0:c 4:0:d' })));
  expect(looks.filter(({ color }) => color === COLORS.navy).map(({ word }) => word)).toEqual(['cooled']);
});

test('"reached" has one color, which no node has in any view', () => {
  const [before, after] = [picture('push'), picture('decay')].map((run) => linesOf(run, 0)[0]!);
  expect(after).toMatchObject({ name: 'reached', color: before!.color });
  const runs = [picture('values'), picture('decay'), picture('slow'), picture('kill', { view: 'counter' })];
  expect(runs.flatMap((run) => looksOf(run)).map(({ color }) => color)).not.toContain(before!.color);
});

test('the slides say "hot" and "cooled", and leave the epidemic terms to the notes', () => {
  for (const file of filesIn(ROOT, 'slides/content')) {
    const shown = readText(ROOT, `slides/content/${file}`).replace(/^\*\*\w+\.\*\*.*/gm, '');
    expect(shown).not.toMatch(/susceptible|infective/);
  }
});

test('with probes and syncs, the counter includes every message', () => {
  const run = picture('decay', { step: '7', nodes: '10' });
  let messages = 0;
  run.listener = ({ type }) => void (messages += Number(type === 'sent'));
  run.restart();
  const frame = endOf(run);
  expect(figuresOf(run.film!, frame)[0]).toEqual({ number: messages.toLocaleString('en'), label: 'messages' });
});

test('the residue has a contrast of at least 4:1 with the cooled nodes', () => {
  const run = picture('decay');
  const { round } = endOf(run);
  const scene = sceneOf(run.film!, round);
  const all = scene.categories.map((category) => lookOf(category, isDying(scene)));
  const luminance = (word: string) => {
    const channels = Buffer.from(all.find((look) => look.word === word)!.color.slice(1), 'hex');
    return [0.2126, 0.7152, 0.0722].reduce(
      (sum, weight, i) => sum + weight * ((channels[i]! / 255 + 0.055) / 1.055) ** 2.4,
      0.05,
    );
  };
  expect(luminance('not reached') / luminance('cooled')).toBeGreaterThan(4);
});
