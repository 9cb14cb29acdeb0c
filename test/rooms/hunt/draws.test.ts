import { expect, test } from 'vitest';
import { Draws } from '../../../src/hunt/draws.ts';

test.each([[5, 4], [65_536, 7]])('a draw from %i values is tried in %i other ways', (values, ways) => {
  const draws = new Draws(0);
  draws.int(values);
  expect(draws.others().length).toBe(ways);
});
