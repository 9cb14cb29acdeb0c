import { expect, test } from 'vitest';
import { apart } from '../../../../src/classroom/live/page/labels.ts';

test('names give way to each other, and no further than they must', () => {
  expect(apart([0, 100, 200], 20)).toEqual([0, 100, 200]);
  expect(apart([0, 0, 100], 20)).toEqual([-10, 10, 100]);
  expect(apart([0, 1, 2, 3], 10)).toEqual([-13.5, -3.5, 6.5, 16.5]);
});
