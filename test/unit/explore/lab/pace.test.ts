import { expect, test } from 'vitest';
import { paceTeller } from '../../../../src/explore/lab/pace.ts';

/** What is said during a lab that takes so many seconds, and in which second. */
function toldIn(seconds: number): string[] {
  const told: string[] = [];
  let second = 0;
  const hear = paceTeller(
    (time) => told.push(`${second}: ${time}`),
    () => 1000 * second,
  );
  for (; second < seconds; second++) hear({ type: 'playing', share: second / seconds });
  return told;
}

test('a long lab says early, and once, how long it takes', () => {
  expect(toldIn(1200)).toEqual(['5: about 20 minutes']);
  expect(toldIn(50)).toEqual(['5: about a minute']);
});

test('a short one says nothing', () => {
  expect(toldIn(30)).toEqual([]);
});
