import { expect, test } from 'vitest';
import { checkHintShare } from '../../verify/hint-accuracy.ts';

test('verify requires 90% of the hints to be for the faulty gap', () => {
  const results = (right: number) => Array.from({ length: 100 }, (_, i) => ({ hinted: i < right }));
  expect(checkHintShare([...results(90), {}])).toEqual([]);
  expect(checkHintShare(results(89))).toHaveLength(1);
});
