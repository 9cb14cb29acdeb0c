// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createRandom, forEachSeed } from '../../test/support/simulation.ts';
import { selectPeers } from './select-peers.ts';

const members = [1, 2, 3, 4, 5];

test('picks as many different peers as the fanout asks for', () => {
  forEachSeed(20, () => {
    const peers = selectPeers(1, members, 3, createRandom());
    expect(peers).toHaveLength(3);
    expect(new Set(peers).size).toBe(3);
  });
});

test('a node does not pick itself', () => {
  forEachSeed(20, () => {
    expect(selectPeers(3, members, 2, createRandom())).not.toContain(3);
  });
});

test('picks all the others if there are too few', () => {
  const peers = selectPeers(1, members, 10, createRandom());
  expect(new Set(peers)).toEqual(new Set([2, 3, 4, 5]));
});

test('sooner or later, every peer is picked', () => {
  const random = createRandom();
  const picks = Array.from({ length: 100 }, () => selectPeers(1, members, 1, random));
  expect(new Set(picks.flat())).toEqual(new Set([2, 3, 4, 5]));
});
