import { expect, test } from 'vitest';
import { Draws } from '../../../../src/explore/hunt/draws.ts';

test.each([
  [5, 4],
  [100, 7],
  [65_536, 0],
])('a draw from %i values is tried in %i other ways', (values, ways) => {
  const draws = new Draws(0);
  draws.int(values);
  expect(draws.others().length).toBe(ways);
});

test('ids made from next() do not repeat', () => {
  const draws = new Draws(0);
  expect(new Set(Array.from({ length: 50 }, () => Math.floor(draws.next() * 1e6))).size).toBe(50);
});
