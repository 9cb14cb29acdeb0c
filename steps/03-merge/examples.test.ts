// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createCluster, forEachSeed } from '../../test/support/simulation.ts';
import { createNode, isNewer, merge } from './merge.ts';

const red = { key: 'color', value: 'red', version: 1, writer: 0 };
const blue = { key: 'color', value: 'blue', version: 2, writer: 0 };

test('a higher version is newer, and a duplicate is not', () => {
  expect(isNewer(red, undefined)).toBe(true);
  expect(isNewer(blue, red)).toBe(true);
  expect(isNewer(red, blue)).toBe(false);
  expect(isNewer(red, red)).toBe(false);
});

test('merge stores and returns only what is newer', () => {
  const known = new Map([['color', red]]);
  expect(merge(known, [blue])).toEqual([blue]);
  expect(merge(known, [red])).toEqual([]);
  expect(known.get('color')).toEqual(blue);
});

test('two concurrent writes converge on one value', () => {
  forEachSeed(5, () => {
    const cluster = createCluster(createNode);
    cluster.write(1, 'color', 'red');
    cluster.write(4, 'color', 'blue');
    cluster.run(30);
    expect(cluster.values('color')).toBeOneOf([['red'], ['blue']]);
  });
});
