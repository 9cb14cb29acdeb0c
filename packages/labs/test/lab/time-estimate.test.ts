import { expect, test } from 'vitest';
import { createTimeEstimator } from '../../lab/time-estimate.ts';

/** The estimates reported during a run of the given length, each prefixed with its time. */
function estimatesDuring(seconds: number): string[] {
  const estimates: string[] = [];
  let second = 0;
  const onProgress = createTimeEstimator(
    (time) => estimates.push(`${second}: ${time}`),
    () => 1000 * second,
  );
  for (; second < seconds; second++) onProgress({ type: 'playing', share: second / seconds });
  return estimates;
}

test('a long run reports one early estimate', () => {
  expect(estimatesDuring(1200)).toEqual(['5: about 20 minutes']);
  expect(estimatesDuring(50)).toEqual(['5: about a minute']);
});

test('a short run reports no estimate', () => {
  expect(estimatesDuring(30)).toEqual([]);
});
