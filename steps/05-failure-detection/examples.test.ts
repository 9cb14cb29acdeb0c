// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createCluster, driveNode, forEachSeed, ofType } from '../../test/support/simulation.ts';
import { createNode } from './failure-detection.ts';

test('a node answers a ping with an ack', () => {
  const node = driveNode(createNode);
  const replies = node.receive(3, { type: 'ping', seq: 7, origin: 3 });
  expect(replies).toEqual([{ to: 3, message: { type: 'ack', seq: 7, origin: 3 } }]);
});

test('without an ack, a node asks proxies, and then declares the peer dead', () => {
  const node = driveNode(createNode, { pingTimeout: 300, proxies: 2 });
  const pings = ofType('ping', node.round());
  expect(pings).toHaveLength(1);
  expect(ofType('ping-req', node.wait(300))).toHaveLength(2);
  node.round();
  expect(node.belief(pings[0]!.to)).toBe('dead');
});

test('a node probes each of its five peers once in five rounds', () => {
  const cluster = createCluster(createNode, { nodes: 6 });
  cluster.run(5);
  const targets = cluster.messages({ type: 'ping', from: 0 }).map(({ to }) => to);
  expect(targets.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5]);
});

test('every node learns of a crash', () => {
  forEachSeed(5, () => {
    const cluster = createCluster(createNode);
    cluster.crash(5);
    cluster.run(10);
    expect(cluster.beliefsAbout(5)).toEqual(['dead']);
    expect(cluster.beliefsAbout(4)).toEqual(['alive']);
  });
});
