import { expect } from 'vitest';
import { createNode } from '../steps/11-flooding/flooding.ts';
import { createCluster, driveNode } from './support/simulation.ts';
import { test } from './support/step-test.ts';

test('pushes the news to every other node', () => {
  const node = driveNode(createNode, { id: 0, members: [0, 1, 2, 3] });
  node.receive(2, { type: 'push', updates: [{ key: 'color', value: 'blue', version: 1, writer: 2 }] });
  const receivers = node.round().map(({ to }) => to);
  expect(receivers.sort((a, b) => a - b)).toEqual([1, 2, 3]);
});

test('sends nothing without news', () => {
  expect(driveNode(createNode).round()).toEqual([]);
});

test('reaches every node in one round', () => {
  const cluster = createCluster(createNode, { nodes: 6 });
  cluster.write(0, 'color', 'blue');
  cluster.run(1);
  expect(cluster.values('color')).toEqual(['blue']);
});
