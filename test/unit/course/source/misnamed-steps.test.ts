import { expect, test } from 'vitest';
import { nearMiss } from '../../../../src/course/source/misnamed-steps.ts';

test.each([
  ...['Select-Peers.ts', 'selectPeers.ts', 'select_peers.ts', 'select-peers.ts.txt', 'select-peers.js'],
  ...['select-peers (1).ts', 'select-peers - Copy.ts'],
  ...['01-peer-selection.ts', '1 select-peers.ts', 'Step 1.ts', 'step01_peer_selection.ts'],
  ...['Step 01 - Select Peers.ts'],
  ...['select-peers.ts~', '#select-peers.ts#', 'select-peers.ts.save', 'select-peers.ts.orig'],
])('recognizes %s as a misnamed step file', (name) => {
  expect(nearMiss(['01-peer-selection', name])).toBe('01-peer-selection/select-peers.ts');
});

test.each([
  ...['README.md', 'hints.md', 'peers.ts', 'select-peers.test.ts'],
  ...['1.ts', '02-select-peers.ts', 'step.ts'],
])('does not mistake %s for a step file', (name) => {
  expect(nearMiss(['01-peer-selection', name])).toBeUndefined();
});
