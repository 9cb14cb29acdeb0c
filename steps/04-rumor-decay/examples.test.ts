// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createCluster, driveNode, forEachSeed } from '../../test/support/simulation.ts';
import { createNode, type Feedback } from './rumor-decay.ts';

const red = { key: 'color', value: 'red', version: 1, writer: 0 };
const redundant: Feedback = { type: 'feedback', key: 'color', version: 1, writer: 0, news: false };

test('a push is news at first, and redundant a round later', () => {
  const node = driveNode(createNode);
  expect(node.receive(1, { type: 'push', updates: [red] })).toEqual([{ to: 1, message: { ...redundant, news: true } }]);
  node.round();
  expect(node.receive(2, { type: 'push', updates: [red] })).toEqual([{ to: 2, message: redundant }]);
});

test('after k redundant pushes, a node keeps the update but stops spreading it', () => {
  const node = driveNode(createNode, { nodes: 2, k: 2 });
  node.write(red);
  expect(node.round()).toHaveLength(1);
  node.receive(1, redundant);
  expect(node.round()).toHaveLength(1);
  node.receive(1, redundant);
  expect(node.round()).toEqual([]);
  expect(node.read('color')).toBe('red');
});

test('the traffic stops by itself', () => {
  forEachSeed(5, () => {
    const cluster = createCluster(createNode);
    cluster.write(0, 'color', 'red');
    cluster.run(30);
    expect(cluster.messages()).not.toHaveLength(0);
    expect(cluster.messages({ after: 25 })).toHaveLength(0);
  });
});
