// Step 01: peer selection. Each test shows one example, and test/checks runs more cases under the same title.
import { expect } from 'vitest';
import { selectPeers } from '../steps/01-peer-selection/select-peers.ts';
import './checks/01-peer-selection.ts';
import { stuckAt } from './support/scripted-random.ts';
import { createRandom } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';

// ---- selectPeers(self, members, fanout, random)

test('returns as many peers as the fanout asks for', () => {
  const peers = selectPeers(4, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 3, createRandom());
  expect(peers).toHaveLength(3);
});

test('returns only IDs from the member list', () => {
  const peers = selectPeers(22, [11, 22, 33, 70_000], 2, createRandom());
  const strangers = peers.filter((peer) => ![11, 22, 33, 70_000].includes(peer));
  expect(strangers).toEqual([]);
});

test('never returns self', () => {
  const peers = selectPeers(30, [50, 40, 30, 20, 10], 3, createRandom());
  expect(peers).not.toContain(30);
});

test('never returns a peer twice, even when random numbers repeat', () => {
  const random = stuckAt(0.25); // Its first twenty numbers are all 0.25.
  const peers = selectPeers(30, [50, 40, 30, 20, 10], 3, random);
  expect(new Set(peers).size).toBe(peers.length);
});

test('uses only the randomness it is given', () => {
  const first = selectPeers(9, [6, 7, 8, 9], 1, createRandom(42));
  const withSameSeed = selectPeers(9, [6, 7, 8, 9], 1, createRandom(42));
  expect(withSameSeed).toEqual(first);
});

test('can pick every peer', () => {
  const random = createRandom();
  const picks = Array.from({ length: 100 }, () => selectPeers(3, [3, 2, 0, 7, 1], 1, random)[0]);
  const missed = [2, 0, 7, 1].filter((peer) => !picks.includes(peer));
  expect(missed).toEqual([]);
});

// A `property` has no single example, so only its cases in test/checks run.
// Among 1,000 members, low, middle and high IDs are all picked.
property('picks from every part of a large cluster');

test('does not modify the member list', () => {
  const members = [6, 2, 9, 0, 3, 8, 1, 4];
  selectPeers(3, members, 4, createRandom());
  expect(members).toEqual([6, 2, 9, 0, 3, 8, 1, 4]);
});

test('keeps no state between calls', () => {
  selectPeers(80, [80, 81, 82, 83], 2, createRandom());
  const [peer] = selectPeers(80, [80, 91, 92, 93], 2, createRandom());
  expect(peer).toBeOneOf([91, 92, 93]);
});

test('returns all other members when the fanout is at least the cluster size', () => {
  const peers = selectPeers(0, [0, 1, 2, 3], 5, createRandom());
  expect(peers.toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
});

test('returns an empty array when there are no peers or the fanout is 0', () => {
  expect(selectPeers(7, [7], 3, createRandom())).toEqual([]);
  expect(selectPeers(0, [0, 1, 2, 3, 4], 0, createRandom())).toEqual([]);
});

test('returns a new array each time', () => {
  const first = selectPeers(0, [0, 1, 2, 3, 4], 3, createRandom());
  const asReturned = structuredClone(first);
  selectPeers(1, [0, 1, 2, 3, 4], 3, createRandom());
  expect(first).toEqual(asReturned);
});

// Over thousands of calls, each peer is picked about equally often, and so is each pair of peers.
property('is unbiased: every peer and every pair of peers is equally likely');

// ---- bonus task

// Picking three peers reads only a few entries of `members`, whether it has 100 or 10,000.
property('bonus: costs the same in a small cluster and in a large one');

remainingChecks(); // Any in test/checks that have no title above.
