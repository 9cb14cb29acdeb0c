import { expect, test } from 'vitest';
import { fuzz, PARSERS } from '../../bench/fuzz-parsers.ts';

test.each(Object.keys(PARSERS))('the %s parser accepts mutated input or rejects it with a one-line error', (name) => {
  const { read, refused } = fuzz(name, 300, 1);
  expect(read).toBeGreaterThan(0);
  expect(read + refused).toBe(300);
});
