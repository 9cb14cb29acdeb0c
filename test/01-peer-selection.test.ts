// Step 01: peer selection. Each test shows one example, and test/checks runs further cases under the same title.
import { expect } from 'vitest';
import * as step from '../steps/01-peer-selection/select-peers.ts';
import './checks/01-peer-selection.ts';
import { stuckAt } from './support/scripted-random.ts';
import { seeded } from './support/seed.ts';
import { createRandom } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';
import { traced } from './support/traced.ts';

const { selectPeers } = traced(step); // Your function. A failure lists its calls.

/** Some mistakes show only with some random numbers. Each seed gives different ones. */
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

// ---- selectPeers(self, members, fanout, random)

test('returns as many peers as the fanout asks for', () => {
  for (const seed of SEEDS) {
    expect(selectPeers(4, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 3, seeded(seed)), 'three peers').toHaveLength(3);
    expect(selectPeers(4, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 8, seeded(seed)), 'eight peers').toHaveLength(8);
  }
});

test('returns only IDs from the member list', () => {
  for (const seed of SEEDS) {
    const peers = selectPeers(22, [11, 22, 33, 70_000], 2, seeded(seed));
    const strangers = peers.filter((peer) => ![11, 22, 33, 70_000].includes(peer));
    expect(strangers, 'only IDs from that list').toEqual([]);
  }
});

test('never returns self', () => {
  for (const seed of SEEDS) {
    expect(selectPeers(30, [50, 40, 30, 20, 10], 3, seeded(seed))).not.toContain(30);
    expect(selectPeers(10, [50, 40, 30, 20, 10], 3, seeded(seed))).not.toContain(10);
  }
});

test('never returns a peer twice, even when random numbers repeat', () => {
  const random = stuckAt(0.25); // Its first twenty numbers are all 0.25.
  const peers = selectPeers(30, [50, 40, 30, 20, 10], 3, random);
  expect(new Set(peers).size, 'different peers').toBe(peers.length);
});

test('uses only the randomness it is given', () => {
  const [first] = selectPeers(9, [6, 7, 8, 9], 1, seeded(1));
  const [again] = selectPeers(9, [6, 7, 8, 9], 1, seeded(1));
  expect(again, 'the same peer for the same seed').toBe(first);
  const picks = Array.from({ length: 30 }, (_, seed) => selectPeers(9, [6, 7, 8, 9], 1, seeded(seed))[0]);
  expect(new Set(picks).size, 'different peers for different seeds').toBeGreaterThan(1);
});

test('can pick every peer', () => {
  const random = seeded(3);
  const picks = Array.from({ length: 100 }).flatMap(() => selectPeers(3, [3, 2, 0, 7, 1], 1, random));
  const missed = [2, 0, 7, 1].filter((peer) => !picks.includes(peer));
  expect(missed, 'each of 2, 0, 7 and 1 at least once').toEqual([]);
});

// A `property` has no single example, so only its cases in test/checks run.
// Among 1,000 members, low, middle and high IDs are all picked.
property('picks from every part of a large cluster');

test('does not modify the member list', () => {
  const members = [6, 2, 9, 0, 3, 8, 1, 4];
  selectPeers(3, members, 4, seeded(1));
  expect(members, 'the array unchanged: modify a copy').toEqual([6, 2, 9, 0, 3, 8, 1, 4]);
});

test('keeps no state between calls', () => {
  selectPeers(71, [70, 71, 72, 73, 74], 2, seeded(1));
  const peers = selectPeers(71, [70, 71, 90, 73], 2, seeded(1));
  for (const peer of peers) expect(peer, 'peers from the second list').toBeOneOf([70, 90, 73]);
});

test('returns all other members when the fanout is at least the cluster size', () => {
  const peers = selectPeers(0, [0, 1, 2, 3], 5, seeded(1));
  expect(
    peers.toSorted((a, b) => a - b),
    '1, 2 and 3, once each',
  ).toEqual([1, 2, 3]);
});

test('returns an empty array when there are no peers or the fanout is 0', () => {
  expect(selectPeers(7, [7], 3, seeded(1))).toEqual([]);
  expect(selectPeers(0, [0, 1, 2, 3, 4], 0, seeded(1))).toEqual([]);
});

test('returns a new array each time', () => {
  const first = selectPeers(0, [0, 1, 2, 3, 4], 3, createRandom());
  const asReturned = String(first);
  selectPeers(1, [0, 1, 2, 3, 4], 3, createRandom());
  expect(String(first)).toBe(asReturned);
});

// Over thousands of calls, each peer is picked about equally often, and so is each pair of peers.
property('is unbiased: every peer and every pair of peers is equally likely');

// ---- bonus task

// Picking three peers reads only a few entries of `members`, whether it has 100 or 10,000.
property('bonus: costs the same in a small cluster and in a large one');

remainingChecks(); // Any in test/checks that have no title above.
