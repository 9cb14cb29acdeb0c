// Each call to `createNode` gets a fresh copy of your modules. The levels are in src/course/challenge/levels.ts.
import { createNode } from '../steps/09-own-protocol/own-protocol.ts';
import { ensureLevel } from './support/level.ts';
import { exercises, test } from './support/step-test.ts';

exercises('Level 1');
test('level 1: converges on a clean network', () => ensureLevel(1, createNode));

exercises('Level 2');
test('level 2: converges despite loss, duplication and concurrent writes', () => ensureLevel(2, createNode));

exercises('Level 3');
test('level 3: converges after a partition and restarts', () => ensureLevel(3, createNode));

exercises('Level 4');
test('level 4: keeps the busiest node within its byte budget', () => ensureLevel(4, createNode));

exercises('Level 5');
test('level 5: is nearly silent when idle', () => ensureLevel(5, createNode, [1]));
test('level 5: repairs a write that changed only the version', () => ensureLevel(5, createNode, [2]));
test('level 5: repairs a write that changed only the writer', () => ensureLevel(5, createNode, [3]));
