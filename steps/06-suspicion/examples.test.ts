// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createCluster, driveNode, forEachSeed } from '../../test/support/simulation.ts';
import { createNode, statement } from './suspicion.ts';

test('a silent peer is suspect first, and dead after the timeout', () => {
  const node = driveNode(createNode, { nodes: 2, suspicionTimeout: 4500 });
  node.round();
  node.round();
  expect(node.belief(1)).toBe('suspect');
  node.wait(4500);
  expect(node.belief(1)).toBe('dead');
});

test('a suspected node refutes in its next incarnation', () => {
  const node = driveNode(createNode);
  const replies = node.receive(1, { type: 'ping', seq: 7, origin: 1, updates: [statement(0, 0, 'suspect')] });
  const refutation = { key: 'member/0', value: 'alive', version: 4, writer: 0 };
  expect(replies).toContainEqual({ to: 1, message: { type: 'ack', seq: 7, origin: 1, updates: [refutation] } });
});

test('a slow node is never declared dead', () => {
  forEachSeed(5, () => {
    const cluster = createCluster(createNode);
    cluster.setLatency(600, { from: [5] });
    while (cluster.round < 15) {
      cluster.run(1);
      expect(cluster.beliefsAbout(5)).not.toContain('dead');
    }
  });
});

test('a crashed node is still declared dead', () => {
  const cluster = createCluster(createNode);
  cluster.crash(5);
  cluster.run(20);
  expect(cluster.beliefsAbout(5)).toEqual(['dead']);
});
