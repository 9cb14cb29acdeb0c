import { expect, test } from 'vitest';
import { fragment, MAX_FRAGMENTS, Reassembler } from '../../../src/datagram/fragments.ts';

const part = (from: number, number: number, index: number, parts: number) => ({
  from,
  to: 0,
  life: 1,
  number,
  part: index,
  parts,
  bytes: Uint8Array.of(from, number, index),
});

test('fragments are reassembled in any order, and duplicates are ignored', () => {
  const reassembler = new Reassembler();
  for (const index of [2, 0, 2, 3]) expect(reassembler.add(part(1, 1, index, 4))).toBeUndefined();
  expect(reassembler.add(part(1, 1, 1, 4))).toEqual(Uint8Array.from([1, 1, 0, 1, 1, 1, 1, 1, 2, 1, 1, 3]));
});

test('senders and messages are kept apart', () => {
  const reassembler = new Reassembler();
  expect(reassembler.add(part(1, 1, 0, 2))).toBeUndefined();
  expect(reassembler.add(part(2, 1, 1, 2))).toBeUndefined();
  expect(reassembler.add(part(1, 2, 1, 2))).toBeUndefined();
  expect(reassembler.add({ ...part(1, 1, 1, 2), life: 2 })).toBeUndefined();
  expect(reassembler.add(part(1, 1, 1, 2))).toEqual(Uint8Array.from([1, 1, 0, 1, 1, 1]));
});

test('the oldest incomplete messages are evicted', () => {
  const reassembler = new Reassembler();
  for (let number = 0; number < 1_000; number++) reassembler.add(part(1, number, 0, 2));
  expect(reassembler.add(part(1, 0, 1, 2))).toBeUndefined();
  expect(reassembler.add(part(1, 999, 1, 2))).toBeDefined();
  for (let from = 0; from < 10_000; from++) reassembler.add(part(from, 5, 0, 2));
  expect(reassembler.add(part(0, 5, 1, 2))).toBeUndefined();
  expect(reassembler.add(part(9_999, 5, 1, 2))).toBeDefined();
});

test('a message is split into as many fragments as it needs, and at least one', () => {
  expect(fragment(new Uint8Array(), 10)).toEqual([new Uint8Array()]);
  expect(fragment(new Uint8Array(20), 10)!.map(({ length }) => length)).toEqual([10, 10]);
  expect(fragment(new Uint8Array(21), 10)!.map(({ length }) => length)).toEqual([10, 10, 1]);
  expect(fragment(new Uint8Array(10 * MAX_FRAGMENTS + 1), 10)).toBeUndefined();
});
