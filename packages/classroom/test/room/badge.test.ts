import { expect, test } from 'vitest';
import type { Update } from '../../../../src/gossip/types.ts';
import { badgeOf, badgeUpdate, isProjectorDead, sanitizeName, validateName } from '../../room/badge.ts';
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
])('displays the name %j as %j', (typed, shown) => {
  expect(validateName(typed)).toBeUndefined();
  expect(sanitizeName(typed)).toBe(shown);
});

test.each(['', ' \u200d ', '\u202e', 'x'.repeat(21), 'a'.repeat(10_000)])('rejects the name %j', (typed) => {
  expect(validateName(typed)).toMatch(/^(a|that) name /);
});

test('a badge round-trips, and forged or malformed data is ignored', () => {
  const badge = { name: 'Ann', solved: [1, 9, 10], guess: '7b', help: true };
  expect(badgeOf(4, read(badgeUpdate(4, badge, 1)))).toEqual(badge);
  expect(badgeOf(4, read({ ...badgeUpdate(4, badge, 1), writer: 5 }))).toBeUndefined();
  expect(badgeOf(4, read({ ...badgeUpdate(4, badge, 1), value: '{' }))).toBeUndefined();
  expect(badgeOf(4, read({ ...badgeUpdate(4, badge, 1), value: 'null' }))).toBeUndefined();
  expect(badgeOf(4, read(badgeUpdate(4, { name: 'Ann', solved: [0.5], guess: 'x' }, 1)))).toEqual({ name: 'Ann' });
});

test('a badge is accepted only from its owner, and only if it is short', () => {
  const unfit = (update: Update) => new Guard(1).admit({ type: 'push', updates: [update] }, 2).unfit;
  expect(unfit(badgeUpdate(4, { name: 'Ann' }, 1))).toBeUndefined();
  expect(unfit({ ...badgeUpdate(4, { name: 'Ann' }, 1), writer: 5 })).toBe('badge');
  expect(unfit(badgeUpdate(4, { name: 'x'.repeat(300) }, 1))).toBe('badge');
});

test.each([
  [['dead'], true],
  [['suspect'], false],
  [['dead', 'alive'], false],
  [[], false],
])('with projector nodes that are %j, isProjectorDead returns %s', (projectors, isGone) => {
  const all = [
    ...projectors.map((_, id) => badgeUpdate(id, { name: 'the wall' }, 1)),
    badgeUpdate(9, { name: 'ann' }, 1),
  ];
  const read = (key: string) => all.find((each) => each.key === key);
  expect(isProjectorDead({ readAll: () => all, read, beliefs: new Map(projectors.entries()) } as never)).toBe(isGone);
});
