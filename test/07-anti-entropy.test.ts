// Step 07: anti-entropy. Each test shows one example, and test/checks runs more cases under the same title.
// `driveNode` creates node 0, and the test plays its peers. `round` and `receive` return what the node sent.
import { expect } from 'vitest';
import { createNode, type RepairMessage } from '../steps/07-anti-entropy/anti-entropy.ts';
import './checks/07-anti-entropy.ts';
import { createCluster, driveNode, ofType, type DrivenNode } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';

type Node = DrivenNode<RepairMessage>;

const red = { key: 'color', value: 'red', version: 1, writer: 4 };
const blue = { key: 'color', value: 'blue', version: 2, writer: 4 };
const large = { key: 'size', value: 'large', version: 1, writer: 4 };

/** Runs some rounds in which every ping is acked, and returns the digests that the node sends. */
function digestsIn(rounds: number, node: Node) {
  const sent = Array.from({ length: rounds }, () => {
    const messages = node.round();
    for (const { to, message } of ofType('ping', messages)) node.receive(to, { ...message, type: 'ack' });
    return messages;
  });
  return ofType('digest', sent.flat());
}

// ---- offered and repair

test('puts every known key in the digest, without values', () => {
  const node = driveNode(createNode, { repairEvery: 3 });
  node.write(blue);
  node.write(large);
  const [digest] = digestsIn(20, node);
  expect(digest?.message.versions).toContainEqual({ key: 'color', version: 2, writer: 4 });
  expect(digest?.message.versions).toContainEqual({ key: 'size', version: 1, writer: 4 });
});

test('sends a digest to one other node every `repairEvery` rounds', () => {
  const node = driveNode(createNode, { repairEvery: 3 });
  node.write(red);
  expect(digestsIn(3, node)).toHaveLength(1);
  expect(digestsIn(9, node)).toHaveLength(3);
});

test('eventually syncs with every peer, and never with itself', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3], repairEvery: 1 });
  const peers = digestsIn(60, node).map(({ to }) => to);
  expect(new Set(peers)).toEqual(new Set([1, 2, 3]));
});

test('also syncs with peers it considers dead', () => {
  const node = driveNode(createNode, { members: [0, 3], repairEvery: 3 });
  node.write({ key: 'member/3', value: 'dead', version: 3, writer: 3 });
  expect(digestsIn(20, node)[0]?.to).toBe(3);
});

test('syncs with members it learned about through gossip', () => {
  const node = driveNode(createNode, { members: [0], repairEvery: 1 });
  node.write({ key: 'member/3', value: 'alive', version: 1, writer: 3 });
  expect(digestsIn(20, node).map(({ to }) => to)).toContain(3);
});

test('sends no digest when it is alone', () => {
  const node = driveNode(createNode, { members: [0], repairEvery: 1 });
  expect(node.round()).toEqual([]);
});

// ---- compare, answer and delta

test('answers a digest with its newer updates, and requests the ones it lacks', () => {
  const node = driveNode(createNode);
  node.write(blue);
  const versions = [
    { key: 'color', version: 1, writer: 4 },
    { key: 'size', version: 1, writer: 4 },
  ];
  expect(node.receive(2, { type: 'digest', versions })).toEqual([
    { to: 2, message: { type: 'delta', updates: [blue], wanted: ['size'] } },
  ]);
});

test('stores the updates in a delta, and sends the wanted ones', () => {
  const node = driveNode(createNode);
  node.write(large);
  expect(node.receive(2, { type: 'delta', updates: [blue], wanted: ['size'] })).toMatchObject([
    { to: 2, message: { type: 'delta', updates: [{ key: 'size', version: 1 }], wanted: [] } },
  ]);
  expect(node.read('color')).toBe('blue');
});

test('applies the membership updates in a delta', () => {
  const node = driveNode(createNode);
  const update = { key: 'member/3', value: 'dead', version: 3, writer: 3 };
  node.receive(2, { type: 'delta', updates: [update], wanted: [] });
  expect(node.belief(3)).toBe('dead');
});

test('sends nothing when the replicas already match', () => {
  const node = driveNode(createNode);
  node.write(blue);
  expect(node.receive(2, { type: 'digest', versions: [{ key: 'color', version: 2, writer: 4 }] })).toEqual([]);
});

test('ends a sync after three messages', () => {
  const node = driveNode(createNode);
  node.write(large);
  // The third message is a delta that wants nothing.
  expect(node.receive(2, { type: 'delta', updates: [red], wanted: [] })).toEqual([]);
});

// ---- the whole node

// A `property` has no single example, so only its cases in test/checks run.
// After any sequence of events, each digest lists all that the node holds. Each reply is one delta, with copies of
// exactly the updates that the peer lacks or wants.
property('handles a random mix of digests, deltas and rounds');

test('converges after a partition heals', () => {
  const cluster = createCluster(createNode, { nodes: 4 });
  cluster.run(1);
  cluster.partition([0, 1], [2, 3]);
  cluster.run(10);
  cluster.heal();
  cluster.run(50);
  expect(cluster.beliefsAbout(3)).not.toContain('dead'); // The distinct beliefs of all other nodes.
});

// The node never modifies `setup.members` or a message that it receives.
property('leaves its inputs unchanged in all of the tests above');

// ---- bonus tasks

const tombstone = { key: 'color', value: '', version: 2, writer: 4 };

test('bonus: deletes: offers a tombstone until it is older than `graceRounds`', () => {
  const node = driveNode(createNode, { graceRounds: 6, repairEvery: 1 });
  node.write(large);
  node.write(tombstone);
  const offeredKeys = () => digestsIn(1, node)[0]?.message.versions.map(({ key }) => key);
  digestsIn(6, node); // The tombstone has ages 0 to 5 in these rounds.
  expect(offeredKeys()).toContain('color');
  expect(offeredKeys()).not.toContain('color');
});

test('bonus: deletes: does not ask for a key it still knows but no longer offers', () => {
  const node = driveNode(createNode, { graceRounds: 6 });
  node.write(tombstone);
  digestsIn(10, node);
  const [delta] = ofType(
    'delta',
    node.receive(2, { type: 'digest', versions: [{ key: 'color', version: 1, writer: 4 }] }),
  );
  expect(delta?.message.wanted ?? []).toEqual([]);
});

test('bonus: budget: sends at most `budget` updates in a message, oldest first for each writer', () => {
  const node = driveNode(createNode, { budget: 1 });
  node.write(blue); // Version 2.
  node.write(large); // Version 1, by the same writer.
  expect(node.receive(2, { type: 'digest', versions: [] })).toMatchObject([{ message: { updates: [large] } }]);
});

// The budget limits updates, not wanted keys: after a sync, an empty replica has each writer's oldest updates.
property('bonus: budget: skips no version when it asks for updates');

remainingChecks(); // Any in test/checks that have no title above.
