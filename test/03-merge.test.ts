// Step 03: last-writer-wins. Each test shows one example, and test/checks runs further cases under the same title.
import { expect } from 'vitest';
import type { Update } from '../src/gossip/types.ts';
import * as step from '../steps/03-merge/merge.ts';
import { createNode } from '../steps/03-merge/merge.ts';
import './checks/03-merge.ts';
import { createCluster } from './support/simulation.ts';
import { remainingChecks, test } from './support/step-test.ts';
import { traced } from './support/traced.ts';

const { isNewer, merge } = traced(step); // Your functions. A failure lists their calls.

/** An update of the key "color". */
const color = (value: string, version: number, writer: number): Update => ({ key: 'color', value, version, writer });

// ---- isNewer(update, current)

test('prefers any update to none', () => {
  expect(isNewer(color('red', 1, 0), undefined)).toBe(true);
});

test('prefers the higher version, regardless of writer', () => {
  const older = { key: 'color', value: 'red', version: 1, writer: 5000 };
  const newer = { key: 'color', value: 'blue', version: 2, writer: 3 };
  expect(isNewer(newer, older)).toBe(true);
  expect(isNewer(older, newer)).toBe(false);
});

test('compares versions as numbers: 10 is greater than 9', () => {
  expect(isNewer(color('blue', 10, 4), color('red', 9, 4))).toBe(true);
});

test('breaks ties the same way in either argument order', () => {
  const byNode4 = color('red', 1, 4);
  const byNode6 = color('blue', 1, 6);
  expect(isNewer(byNode6, byNode4)).toBe(true);
  expect(isNewer(byNode4, byNode6)).toBe(false);
});

test('says an update is not newer than itself', () => {
  expect(isNewer(color('red', 3, 4), color('red', 3, 4))).toBe(false);
});

test('compares version and writer, never the value', () => {
  expect(isNewer(color('red', 2, 4), color('red', 1, 4))).toBe(true);
  expect(isNewer(color('', 2, 4), color('red', 1, 4))).toBe(true);
});

// ---- merge(known, incoming)

test('does not modify any update or the incoming array', () => {
  const held = color('red', 1, 4);
  const incoming = [color('blue', 5, 6), color('green', 2, 0)];
  merge(new Map([['color', held]]), incoming);
  expect(held, 'the stored object unchanged: replace the entry in the map instead').toEqual(color('red', 1, 4));
  expect(incoming, 'the array and its updates unchanged').toEqual([color('blue', 5, 6), color('green', 2, 0)]);
});

test('stores a newer update and returns it', () => {
  const known = new Map([['color', color('red', 2, 6)]]);
  expect(merge(known, [color('blue', 10, 1)])).toMatchObject([color('blue', 10, 1)]);
  expect(known.get('color'), 'that update in the map').toMatchObject(color('blue', 10, 1));
  const size = { key: 'size', value: 'large', version: 1, writer: 4 };
  expect(merge(known, [size])).toMatchObject([size]);
});

test('ignores stale and duplicate updates', () => {
  const known = new Map([['color', color('red', 10, 4)]]);
  expect(merge(known, [color('blue', 9, 4)])).toEqual([]);
  expect(merge(known, [color('red', 10, 4)])).toEqual([]);
  expect(known.get('color')?.value, '"red" still in the map').toBe('red');
});

test('returns exactly the new updates, in arrival order', () => {
  const known = new Map([['color', color('red', 5, 4)]]);
  const size = { key: 'size', value: 'large', version: 2, writer: 4 };
  const name = { key: 'name', value: 'Ada', version: 1, writer: 4 };
  expect(merge(known, [color('blue', 4, 4), size, name])).toMatchObject([size, name]);
});

test('keeps the newest of several updates in one array, in any order', () => {
  const known = new Map<string, Update>();
  expect(merge(known, [color('blue', 2, 4), color('red', 1, 4)])).toMatchObject([color('blue', 2, 4)]);
  expect(known.get('color')?.value, '"blue" in the map').toBe('blue');
});

// ---- why replicas converge

const red = color('red', 1, 4);
const green = color('green', 1, 9);
const blue = color('blue', 2, 0);
const SAME = 'the same state either way';

/** What an empty replica holds after it has merged these messages, in this order. */
function after(...messages: Update[][]): Update[] {
  const known = new Map<string, Update>();
  for (const updates of messages) merge(known, structuredClone(updates));
  return [...known.values()].map(({ key, value, version, writer }) => ({ key, value, version, writer }));
}

test('commutative: the order in which messages arrive does not matter', () => {
  expect(after([red], [green], [blue]), SAME).toEqual(after([blue], [red], [green]));
});

test('associative: how updates are grouped does not matter', () => {
  expect(after(after([green], [blue]), [red]), SAME).toEqual(after([green], after([blue], [red])));
});

test('idempotent: receiving an update again changes nothing', () => {
  expect(after([blue], [blue]), SAME).toEqual(after([blue]));
});

test('all replicas converge after two concurrent writes', () => {
  const cluster = createCluster(createNode, { nodes: 6 });
  cluster.write(0, 'color', 'red'); // Both writes get version 1.
  cluster.write(4, 'color', 'blue');
  do cluster.run(5);
  while (cluster.values('color').length > 1 && cluster.round < 150);
  expect(cluster.values('color')).toEqual(['blue']); // The distinct values on all nodes.
});

remainingChecks(); // Any in test/checks that have no title above.
