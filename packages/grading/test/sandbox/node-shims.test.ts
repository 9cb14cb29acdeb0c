import nodeAssert from 'node:assert';
import * as nodeUtil from 'node:util';
import { expect, test } from 'vitest';
import { shimFor } from '../../sandbox/guest/node-shims.ts';

const util = shimFor('node:util', {}) as typeof nodeUtil;
const assert = shimFor('assert', {}) as typeof nodeAssert;

const VALUES: readonly unknown[] = [
  0,
  -0,
  1,
  '1',
  NaN,
  null,
  undefined,
  [],
  [1],
  Array(1),
  [undefined],
  {},
  { a: 1 },
  { a: undefined },
  { b: undefined },
  new Map([[{ a: 1 }, 2]]),
  new Map([[{ a: 1 }, 3]]),
  new Set([[1]]),
  new Set([[2]]),
  new Date(0),
  new Date(1),
  new Uint8Array([1]),
  new Uint8Array([2]),
  Object.create(null),
];

test('isDeepStrictEqual agrees with Node', () => {
  for (const [i, one] of VALUES.entries()) {
    for (const [j, other] of [
      ...VALUES.entries(),
      ...VALUES.map((each, at) => [at, structuredCloneOf(each)] as const),
    ]) {
      expect([i, j, util.isDeepStrictEqual(one, other)]).toEqual([i, j, nodeUtil.isDeepStrictEqual(one, other)]);
    }
  }
});

function structuredCloneOf(value: unknown): unknown {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) !== null
    ? structuredClone(value)
    : value;
}

test('assert and format behave as in Node', () => {
  const throws = (body: () => void): boolean => {
    try {
      body();
      return false;
    } catch {
      return true;
    }
  };
  for (const each of [assert, nodeAssert]) {
    expect([
      throws(() => each(1)),
      throws(() => each(0)),
      throws(() => each.deepEqual([1], [1])),
      throws(() => each.strictEqual(1, 2, 'no')),
    ]).toEqual([false, true, false, true]);
  }
  for (const values of [['%s is %d of %i%%', 'a', 1.5, 2.7, 'b'], ['a', 'b'], ['%j', { a: 1 }], ['%s']] as const)
    expect(util.format(...values)).toBe(nodeUtil.format(...values));
  expect(shimFor('node:fs', {})).toBeUndefined();
});
