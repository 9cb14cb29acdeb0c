import { expect, test } from 'vitest';
import { rowOf, timingOf } from '../../bench/survey/timing.ts';

test('the longest silence is between two outputs, or before the first or after the last', () => {
  const silenceOf = (changes: number[]): number | undefined => timingOf('', 1000, changes, 5000).silence;
  expect([[], [500, 1500, 4500, 9000], [3500], [1500]].map(silenceOf)).toEqual([4, 3, 2.5, 3.5]);
});

test('a row leaves out what was not measured', () => {
  expect(rowOf({ name: 'browser: first load', seconds: 1.234 })).toBe('   1.23                  browser: first load\n');
});
