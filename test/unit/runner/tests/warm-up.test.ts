import { expect, test } from 'vitest';
import { prepareWarmUp } from '../../../support/warm-up.ts';

// A spare process ignores errors in its warm-up, so nothing else would reveal a broken one.
test('the warm-up runs to its end, in many slices that a save can come between', async () => {
  const runSlice = await prepareWarmUp();
  let slices = 0;
  while (runSlice()) slices++;
  expect(slices).toBeGreaterThan(500);
});
