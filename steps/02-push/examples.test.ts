// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createCluster, driveNode, forEachSeed } from '../../test/support/simulation.ts';
import { createNode } from './push.ts';

const red = { key: 'color', value: 'red', version: 1, writer: 0 };

test('a node with no updates stays silent', () => {
  expect(driveNode(createNode).round()).toEqual([]);
});

test('a node pushes what it knows in each round', () => {
  const node = driveNode(createNode, { nodes: 2 });
  node.write(red);
  expect(node.round()).toEqual([{ to: 1, message: { type: 'push', updates: [red] } }]);
  expect(node.round()).toHaveLength(1);
});

test('a node stores a pushed update, and passes it on in the next round', () => {
  const node = driveNode(createNode, { fanout: 2 });
  expect(node.receive(1, { type: 'push', updates: [red] })).toEqual([]);
  expect(node.read('color')).toBe('red');
  expect(node.round()).toHaveLength(2);
});

test('a write spreads through a whole cluster', () => {
  forEachSeed(5, () => {
    const cluster = createCluster(createNode, { fanout: 2, loss: 0.2 });
    cluster.write(0, 'color', 'red');
    cluster.run(20);
    expect(cluster.values('color')).toEqual(['red']);
  });
});
