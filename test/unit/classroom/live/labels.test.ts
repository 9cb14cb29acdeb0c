import { expect, test } from 'vitest';
import { spreadApart } from '../../../../src/classroom/live/page/labels.ts';

test('moves overlapping labels apart by as little as possible', () => {
  expect(spreadApart([0, 100, 200], 20)).toEqual([0, 100, 200]);
  expect(spreadApart([0, 0, 100], 20)).toEqual([-10, 10, 100]);
  expect(spreadApart([0, 1, 2, 3], 10)).toEqual([-13.5, -3.5, 6.5, 16.5]);
});
