import { expect, test } from 'vitest';
import type { GossipNode } from '../../../src/gossip/types.ts';
import { createBroadcastNode, createDemoNode } from '../../../src/sim/demo-node.ts';

const rumor = { key: 'rumor', value: 'psst', version: 1, writer: 0 };
const push = { type: 'message', from: 0, message: { type: 'push', updates: [rumor] } } as const;
/** Node 2 of five, which always draws 1. */
const setup = { id: 2, members: [0, 1, 2, 3, 4], random: { int: () => 1 } } as never;

function targetsIn(rounds: number, node: GossipNode): unknown[] {
  return Array.from({ length: rounds }, (_, round) => node.handle({ type: 'round', round } as never))
    .flat()
    .map((effect) => effect.type === 'send' && effect.to);
}

test('in a broadcast, the writer tells each other node once, and they tell nobody', () => {
  const [writer, reader] = [createBroadcastNode(setup), createBroadcastNode(setup)];
  writer.write(rumor);
  expect([reader.isHot('rumor'), reader.handle(push as never), reader.read('rumor')]).toEqual([false, [], rumor]);
  expect([targetsIn(6, writer), targetsIn(6, reader)]).toEqual([[0, 1, 3, 4], []]);
});

test('a demo node pushes to another node for as long as the rumor is hot, and a duplicate does not reheat it', () => {
  const node = createDemoNode(setup, 3);
  expect([targetsIn(1, node), node.handle(push as never), node.isHot('rumor')]).toEqual([[], [], true]);
  expect(targetsIn(5, node)).toEqual([4, 4, 4]);
  node.handle(push as never);
  expect(node.isHot('rumor')).toBe(false);
});
