// Step 02: push gossip. Each test shows one example, and test/checks runs further cases under the same title.
import { expect } from 'vitest';
import type { Merge, Update } from '../src/gossip/types.ts';
import * as step from '../steps/02-push/push.ts';
import { createNode, type Push } from '../steps/02-push/push.ts';
import './checks/02-push.ts';
import { oneNode } from './support/one-node.ts';
import { createCluster, createSetup, driveNode } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';
import { traced } from './support/traced.ts';

const { push } = traced(step); // Your function. A failure lists its calls.

const red = { key: 'color', value: 'red', version: 1, writer: 4 };
const large = { key: 'size', value: 'large', version: 3, writer: 5 };

/** Calls `push` for node 0 of nodes 0 to 5 with a copy of the updates, and returns the messages that it sends. */
function pushed(updates: Update[], fanout: number) {
  return push(createSetup({ fanout }), structuredClone(updates)).filter((effect) => effect.type === 'send');
}

const pushOf = (...updates: Update[]): Push => ({ type: 'push', updates });

// ---- push

test('sends one message to each chosen peer, with all the updates in it', () => {
  const sent = pushed([red, large], 3);
  expect(sent, 'three messages').toHaveLength(3);
  expect(sent[0]?.message.updates, 'both updates in each message').toHaveLength(2);
});

test('forwards updates unchanged', () => {
  for (const { message } of pushed([red, large], 5)) {
    expect(message.type, "messages of the type 'push'").toBe('push');
    expect(message.updates).toContainEqual(red);
    expect(message.updates).toContainEqual(large);
  }
});

test('sends to `fanout` distinct peers, never to itself', () => {
  const peers = pushed([red], 4).map(({ to }) => to);
  expect(new Set(peers).size, 'four different peers').toBe(4);
  expect(peers, 'no message to node 0 itself').not.toContain(0);
});

test('sends nothing when there are no updates', () => {
  expect(pushed([], 3), 'no message').toEqual([]);
});

test('gives every message its own copies', () => {
  const update = { ...red };
  const effects = push(createSetup({ fanout: 3 }), [update]);
  const sent = effects.flatMap((effect) => (effect.type === 'send' ? effect.message.updates : []));
  expect(sent).not.toContain(update); // `toContain` looks for the very same object.
  expect(new Set(sent).size).toBe(sent.length);
});

// ---- handle
// `driveNode` creates node 0, and the test plays its peers. `round` and `receive` return what the node sent.

test('pushes what a client wrote', () => {
  const node = driveNode(createNode, { fanout: 1 });
  node.write(red);
  expect(node.round()).toMatchObject([{ message: pushOf(red) }]);
});

test('returns a new array and new copies in each round', () => {
  const node = oneNode(createNode); // Its `handle` returns your node's effects as they are.
  node.write(red);
  const effects = node.handle({ type: 'round' });
  expect(node.handle({ type: 'round' })).not.toBe(effects); // The same goes for the updates in them.
});

test('picks peers and pushes again in every round', () => {
  const node = driveNode(createNode, { fanout: 3 });
  node.write(red);
  for (let round = 1; round <= 10; round++) expect(node.round()).toHaveLength(3);
});

test('stores incoming updates right away', () => {
  const node = driveNode(createNode, { id: 3 });
  node.receive(0, pushOf(red));
  expect(node.read('color')).toBe('red');

  const restarted = driveNode(createNode);
  restarted.receive(1, pushOf({ ...red, writer: 0 })); // Its own update, which it has lost.
  expect(restarted.read('color')).toBe('red');
});

test('sends nothing while it handles a message', () => {
  const node = driveNode(createNode);
  expect(node.receive(1, pushOf(red))).toEqual([]);
});

test('keeps pushing after receiving a duplicate', () => {
  const node = driveNode(createNode, { fanout: 1 });
  node.write(red);
  node.receive(1, pushOf(red));
  expect(node.round()).toMatchObject([{ message: pushOf(red) }]);
});

test('stores every update in a message, and pushes all it knows', () => {
  const node = driveNode(createNode);
  node.receive(1, pushOf(red, large));
  const [sent] = node.round();
  expect(sent?.message.updates).toContainEqual(red);
  expect(sent?.message.updates).toContainEqual(large);
});

test('lets the given merge function decide what to store', () => {
  const blue = { key: 'color', value: 'blue', version: 2, writer: 4 };
  const node = driveNode(createNode); // By default, its merge keeps the first arrival.
  node.receive(1, pushOf(red));
  node.receive(2, pushOf(blue, large));
  expect(node.read('color'), '"red": this node\'s merge keeps the first arrival').toBe('red');

  const keepLastArrival: Merge = (known, incoming) => {
    for (const update of incoming) known.set(update.key, update);
    return [...incoming];
  };
  const other = driveNode((setup) => createNode(setup, keepLastArrival));
  other.receive(1, pushOf(red));
  other.receive(2, pushOf(blue));
  expect(other.read('color'), '"blue": this node\'s merge keeps the last arrival').toBe('blue');
});

// A `property` has no single example, so only its cases in test/checks run.
// After any sequence of events, the node holds every update, and pushes them all in its next round.
property('handles a random mix of messages, writes and rounds');

// ---- push and handle together

test('follows changes to the member list', () => {
  const members = [0, 1];
  const node = driveNode(createNode, { members, fanout: 10 });
  node.write(red);
  expect(node.round()).toMatchObject([{ to: 1 }]);
  members[1] = 7;
  expect(node.round(), 'a push to node 7, which has replaced node 1 in `members`').toMatchObject([{ to: 7 }]);
});

test('does not change its inputs', () => {
  const updates = structuredClone([red, large]);
  push(createSetup({ fanout: 1 }), updates);
  expect(updates, 'the array and its updates unchanged').toEqual([red, large]);
});

test('ignores timers', () => {
  const node = oneNode(createNode);
  node.write(red);
  expect(node.handle({ type: 'timer', id: 'anything' }), 'no effects').toEqual([]);
});

test('eventually reaches every node, even with 50% message loss', () => {
  const cluster = createCluster(createNode, { nodes: 10, loss: 0.5 });
  cluster.write(0, 'color', 'red');
  do cluster.run(5);
  while (cluster.values('color').length > 1 && cluster.round < 300);
  expect(cluster.values('color')).toEqual(['red']); // The distinct values on all nodes.
});

remainingChecks(); // Any in test/checks that have no title above.
