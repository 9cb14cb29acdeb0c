// Step 07: anti-entropy. Each test shows one example, and test/checks runs further cases under the same title.
// `driveNode` creates node 0, and the test plays its peers. `round` and `receive` return what the node sent.
// `digestsIn` and `nextDigest` run rounds in which every ping is acked, and return the digests that the node sent.
import { expect } from 'vitest';
import { createNode, type Version } from '../steps/07-anti-entropy/anti-entropy.ts';
import './checks/07-anti-entropy.ts';
import { digestsIn, nextDigest } from './support/rounds.ts';
import { createCluster, driveNode, ofType } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';

const red = { key: 'color', value: 'red', version: 1, writer: 4 };
const blue = { key: 'color', value: 'blue', version: 2, writer: 4 };
const large = { key: 'size', value: 'large', version: 1, writer: 4 };

// ---- offered and repair

test('puts every known key in the digest, without values', () => {
  const node = driveNode(createNode, { repairEvery: 3 });
  node.write(red);
  node.write(large);
  node.write({ key: 'member/0', value: 'alive', version: 4, writer: 0 });
  const { versions } = nextDigest(node).message;
  expect(versions).toContainEqual({ key: 'color', version: 1, writer: 4 });
  expect(versions).toContainEqual({ key: 'size', version: 1, writer: 4 });
  expect(versions).toContainEqual({ key: 'member/0', version: 4, writer: 0 });
  node.write(blue);
  expect(nextDigest(node).message.versions).toContainEqual({ key: 'color', version: 2, writer: 4 });
});

test('sends a digest to one other node every `repairEvery` rounds', () => {
  const eager = driveNode(createNode, { id: 2, members: [2, 0], repairEvery: 1 });
  eager.write(red);
  expect(digestsIn(1, eager)).toHaveLength(1);

  const node = driveNode(createNode, { id: 2, nodes: 3, repairEvery: 4 });
  node.write(red);
  expect(digestsIn(16, node)).toHaveLength(4);
});

test('eventually syncs with every peer, and never with itself', () => {
  const node = driveNode(createNode, { members: [0, 1, 2, 3], repairEvery: 1 });
  const peers = digestsIn(60, node).map(({ to }) => to);
  expect(new Set(peers), 'digests to nodes 1, 2 and 3, and to no other').toEqual(new Set([1, 2, 3]));
});

test('also syncs with peers it considers dead', () => {
  const node = driveNode(createNode, { members: [0, 3], repairEvery: 3 });
  node.write({ key: 'member/3', value: 'dead', version: 3, writer: 3 });
  expect(nextDigest(node).to, 'a digest to node 3').toBe(3);
});

test('syncs with members it learned about through gossip', () => {
  const node = driveNode(createNode, { members: [0], repairEvery: 1 });
  node.write({ key: 'member/3', value: 'alive', version: 1, writer: 3 });
  expect(
    digestsIn(20, node).map(({ to }) => to),
    'a digest to node 3',
  ).toContain(3);
});

test('sends no digest when it is alone', () => {
  const node = driveNode(createNode, { members: [0], repairEvery: 1 });
  expect(node.round()).toEqual([]);
});

// ---- compare, answer and delta

test('answers a digest with its newer updates, and requests the ones it lacks', () => {
  function answerTo(...versions: Version[]) {
    const node = driveNode(createNode);
    node.write(large);
    node.write(blue);
    const same = { key: 'size', version: 1, writer: 4 };
    const unknown = { key: 'name', version: 1, writer: 4 };
    return node.receive(2, { type: 'digest', versions: [same, unknown, ...versions] });
  }
  const reply = { to: 2, message: { type: 'delta', updates: [blue], wanted: ['name'] } };
  expect(answerTo({ key: 'color', version: 1, writer: 4 })).toEqual([reply]);
  expect(answerTo({ key: 'color', version: 2, writer: 1 })).toEqual([reply]); // The writer breaks the tie.
  expect(answerTo()).toEqual([reply]); // The digest lacks "color".

  // This peer has a newer "color", and lacks "size".
  const behind = driveNode(createNode);
  behind.write(large);
  behind.write(blue);
  expect(behind.receive(2, { type: 'digest', versions: [{ key: 'color', version: 3, writer: 4 }] })).toEqual([
    { to: 2, message: { type: 'delta', updates: [large], wanted: ['color'] } },
  ]);
});

test('stores the updates in a delta, and sends the wanted ones', () => {
  const node = driveNode(createNode);
  node.write(large);
  // This node has no update for "name", for example because it has restarted.
  const sent = node.receive(2, { type: 'delta', updates: [blue], wanted: ['size', 'name'] });
  expect(sent, 'one delta to node 2, with the update for size, and no wanted key').toMatchObject([
    { to: 2, message: { type: 'delta', updates: [{ key: 'size' }], wanted: [] } },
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

// After any sequence of events, each digest lists all that the node holds. Each reply is one delta, with copies of
// exactly the updates that the peer lacks or wants.
test('handles a random mix of digests, deltas and rounds', () => {
  const node = driveNode(createNode);
  expect(node.receive(2, { type: 'digest', versions: [{ key: 'color', version: 1, writer: 4 }] })).toEqual([
    { to: 2, message: { type: 'delta', updates: [], wanted: ['color'] } },
  ]);
  node.write(red);
  const stored = node.stored('color');
  const [reply] = ofType('delta', node.receive(2, { type: 'digest', versions: [] }));
  expect(reply?.message.updates, 'a delta with the update for color').toMatchObject([red]);
  expect(reply?.message.updates[0], 'a copy of the update, not the stored object').not.toBe(stored);
});

test('converges after a partition heals', () => {
  const cluster = createCluster(createNode, { nodes: 4 });
  cluster.run(1);
  cluster.partition([0, 1], [2, 3]);
  cluster.run(10);
  cluster.heal();
  do cluster.run(5);
  while (cluster.beliefsAbout(3).includes('dead') && cluster.round < 200);
  // `beliefsAbout` returns the distinct beliefs of all other nodes.
  expect(cluster.beliefsAbout(3), 'none of them to consider it dead').not.toContain('dead');
});

// A `property` has no single example, so only its cases in test/checks run.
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
  expect(delta?.message.wanted ?? [], 'no wanted key').toEqual([]);
});

test('bonus: budget: sends at most `budget` updates in a message, oldest first for each writer', () => {
  const node = driveNode(createNode, { budget: 1 });
  node.write(blue); // Version 2.
  node.write(large); // Version 1, by the same writer.
  const [delta] = ofType('delta', node.receive(2, { type: 'digest', versions: [] }));
  expect(delta?.message.updates, 'only the update for size').toMatchObject([large]);
});

// The budget limits updates, not wanted keys: after a sync, an empty replica has each writer's oldest updates.
property('bonus: budget: skips no version when it asks for updates');

remainingChecks(); // Any in test/checks that have no title above.
