import { expect, test } from 'vitest';
import { feed, READERS } from '../../../../src/authoring/bench/fuzz-parsers.ts';

test.each(Object.keys(READERS))('whatever comes in, there is a result or one sentence: %s', (name) => {
  const { read, refused } = feed(name, 300, 1);
  expect(read).toBeGreaterThan(0);
  expect(read + refused).toBe(300);
});
