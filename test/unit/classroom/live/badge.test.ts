import { expect, test } from 'vitest';
import type { Update } from '../../../../src/gossip/types.ts';
import { badgeOf, isWallGone, plainName, whyNoName, worn } from '../../../../src/classroom/live/badge.ts';
import { Guard } from '../../../../src/wire/guard.ts';

const read = (update: Update) => () => update;

test.each([
  ['Zoë', 'Zoë'],
  ['  Ann \n  Lee ', 'Ann Lee'],
  ['\u202eevil', 'evil'],
  ['דוד', 'דוד'],
  ['👩‍💻', '👩‍💻'],
  [`e${'\u0301\u0302'.repeat(20)}`, 'é\u0302\u0301'],
  ['<img src=x>', '<img src=x>'],
])('the name %j stands on the wall as %j', (typed, shown) => {
  expect(whyNoName(typed)).toBeUndefined();
  expect(plainName(typed)).toBe(shown);
});

test.each(['', ' \u200d ', '\u202e', 'x'.repeat(21), 'a'.repeat(10_000)])(
  '%j is refused where it is written',
  (typed) => {
    expect(whyNoName(typed)).toMatch(/^(a|that) name /);
  },
);

test('what is on a badge comes back, and nothing that somebody else or a program has made of it', () => {
  const badge = { name: 'Ann', steps: '123', guess: '7b', help: true };
  expect(badgeOf(4, read(worn(4, badge, 1)))).toEqual(badge);
  expect(badgeOf(4, read({ ...worn(4, badge, 1), writer: 5 }))).toBeUndefined();
  expect(badgeOf(4, read({ ...worn(4, badge, 1), value: '{' }))).toBeUndefined();
  expect(badgeOf(4, read({ ...worn(4, badge, 1), value: 'null' }))).toBeUndefined();
  expect(badgeOf(4, read(worn(4, { name: 'Ann', steps: '<b>', guess: 'x' }, 1)))).toEqual({ name: 'Ann' });
});

test('a badge comes in from its wearer alone, and only where it is short', () => {
  const unfit = (update: Update) => new Guard(1).admit({ type: 'push', updates: [update] }, 2).unfit;
  expect(unfit(worn(4, { name: 'Ann' }, 1))).toBeUndefined();
  expect(unfit({ ...worn(4, { name: 'Ann' }, 1), writer: 5 })).toBe('badge');
  expect(unfit(worn(4, { name: 'x'.repeat(300) }, 1))).toBe('badge');
});

test.each([
  [['dead'], true],
  [['suspect'], false],
  [['dead', 'alive'], false],
  [[], false],
])('with walls that are %j, is the wall gone? %s', (walls, isGone) => {
  const all = [...walls.map((_, id) => worn(id, { name: 'the wall' }, 1)), worn(9, { name: 'ann' }, 1)];
  const read = (key: string) => all.find((each) => each.key === key);
  expect(isWallGone({ readAll: () => all, read, beliefs: new Map(walls.entries()) } as never)).toBe(isGone);
});
