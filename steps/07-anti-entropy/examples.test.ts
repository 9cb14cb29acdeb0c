// These examples are not graded. To add your own tests, see docs/writing-tests.md.
import { expect, test } from 'vitest';
import { createCluster, driveNode, forEachSeed, ofType } from '../../test/support/simulation.ts';
import { createNode } from './anti-entropy.ts';

const blue = { key: 'color', value: 'blue', version: 2, writer: 0 };

test('a sync starts with a digest, which has no values', () => {
  const node = driveNode(createNode, { repairEvery: 1 });
  node.write(blue);
  const digests = ofType('digest', node.round());
  expect(digests).toHaveLength(1);
  expect(digests[0]!.message.versions).toEqual([{ key: 'color', version: 2, writer: 0 }]);
});

test('the reply to a digest has newer updates, and asks for missing keys', () => {
  const node = driveNode(createNode);
  node.write(blue);
  const versions = [
    { key: 'color', version: 1, writer: 0 },
    { key: 'size', version: 1, writer: 1 },
  ];
  const replies = node.receive(1, { type: 'digest', versions });
  expect(replies).toEqual([{ to: 1, message: { type: 'delta', updates: [blue], wanted: ['size'] } }]);
});

test('a write crosses a healed partition', () => {
  forEachSeed(3, () => {
    const cluster = createCluster(createNode, { nodes: 6 });
    cluster.partition([0, 1, 2], [3, 4, 5]);
    cluster.write(0, 'color', 'red');
    cluster.run(30);
    expect(cluster.read(5, 'color')).toBeUndefined();
    cluster.heal();
    cluster.run(40);
    expect(cluster.values('color')).toEqual(['red']);
  });
});
