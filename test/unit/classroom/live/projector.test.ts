import { expect, test } from 'vitest';
import type { View } from '../../../../src/classroom/live/view.ts';
import { openVirtualWall } from './virtual-wall.ts';

const doubted = ({ dots }: View): string[] => dots.flatMap(({ name, belief }) => (belief === 'alive' ? [] : [name]));

test('the chosen member of a class that is only played closes its lid, and is believed alive again', async () => {
  const { wall, pass } = await openVirtualWall(8);
  expect(wall.view().note).toBe('Rehearsal: 8 simulated nodes.');
  wall.step(1);
  wall.step(1);
  wall.act('lid');
  const before = pass(5).at(-1)!;
  wall.act('lid');
  const views = pass(25);
  expect([...new Set(views.map(({ say }) => say))]).toEqual([
    "Ben's laptop is closed. When will the projector node notice?",
    'Ben is suspected, and a closed laptop cannot refute that. What happens next?',
    'Ben has been declared dead. What happens when the laptop reopens?',
    'Ben is alive again. How did the projector node find out?',
  ]);
  // A sleeping laptop accuses nobody, and neither does one that has woken.
  expect(new Set(views.flatMap(doubted))).toEqual(new Set(['Ben']));
  expect(views.at(-1)!.right).toBe(2);
  // Whoever guesses later has seen it.
  expect(before.guesses!.some(([, count]) => count > 0)).toBe(true);
  expect(views.at(-1)!.guesses).toEqual(before.guesses);
});

test('without a chosen dot, the wall says what h needs; an act shows only its own things', async () => {
  const { wall, pass } = await openVirtualWall(4);
  wall.hide();
  expect(wall.view().hint).toMatch(/^Select a node first/);
  wall.step(-1);
  wall.hide();
  expect(wall.view()).toMatchObject({ hint: undefined, chosen: 104 });
  expect(wall.view().dots.map(({ name }) => name)).toEqual(['Ann', 'Ben', 'Chloé', 'anonymous']);
  wall.act('rumor');
  wall.act('rumor');
  expect(pass(6).at(-1)).toMatchObject({ right: 0, curve: { of: 4 }, asked: 'How long until it reaches everyone?' });
  expect(wall.view().knowing).toEqual(expect.arrayContaining([101, 102, 103, 104]));
  wall.act('cut');
  expect([wall.view().asked, wall.view().knowing]).toEqual([undefined, undefined]);
  expect(wall.view().curve).toBeUndefined();
  wall.act(undefined);
  expect(wall.view()).not.toHaveProperty('curve');
});
