// Step 09: your own protocol. Each level simulates 16 nodes with three seeds. The nodes have converged when `read`
// returns the winning update for every key on every live node. A deadline counts from the last write or recovery.
// Each call to `createNode` gets a fresh copy of your modules. The scenarios are in src/course/challenge/levels.ts.
import { createNode } from '../steps/09-own-protocol/own-protocol.ts';
import { ensureLevel } from './support/level.ts';
import { exercises, test } from './support/step-test.ts';

// Clients write 12 keys, and no message is lost. The nodes must converge within 40 rounds.
exercises('Level 1');
test('level 1: converges on a clean network', () => ensureLevel(1, createNode));

// The network loses 30% of the messages, duplicates 20%, and reorders them. Several nodes write the same key.
// The nodes must converge within 60 rounds.
exercises('Level 2');
test('level 2: converges despite loss, duplication and concurrent writes', () => ensureLevel(2, createNode));

// From here on, 10% of the messages are lost. After a long partition, some nodes restart with empty state.
// The nodes must converge on each side, after the partition, and after the restarts, within 60 rounds each.
exercises('Level 3');
test('level 3: converges after a partition and restarts', () => ensureLevel(3, createNode));

// Clients write 100 values of 500 bytes. The nodes must converge within 40 rounds, and none may send over 550 kB.
exercises('Level 4');
test('level 4: keeps the busiest node within its byte budget', () => ensureLevel(4, createNode));

// With 300 keys and no recent write, a node may send 450 bytes per round on average. One node is then cut off, misses
// a write, and must have it within 60 rounds of its return. Each of these tests runs one of the three seeds.
exercises('Level 5');
test('level 5: is nearly silent when idle', () => ensureLevel(5, createNode, [1]));
test('level 5: repairs a write that changed only the version', () => ensureLevel(5, createNode, [2]));
test('level 5: repairs a write that changed only the writer', () => ensureLevel(5, createNode, [3]));
