import { expect, test } from 'vitest';
import { assemble, statedAddresses } from '../../../../src/cluster/assemble.ts';
import type { StoringNode } from '../../../../src/gossip/types.ts';
import { badgeOf } from '../../../../src/classroom/live/badge.ts';
import { createParticipant, type RumorReceipt } from '../../../../src/classroom/live/participant.ts';
import {
  FAULT_DELAY_MS,
  FAULT_DURATION_MS,
  NOTICE_KEY,
  RUMOR_KEY,
  type NetworkFault,
} from '../../../../src/classroom/live/notice.ts';
import { KNOBS } from '../../../../src/classroom/live/start-participant.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { CODE, SEAL } from '../../cluster/virtual-cluster.ts';

/** Starts `count` nodes on an in-memory network with a virtual clock. Node 0 is the projector. */
function openVirtualRoom(count: number) {
  const clock = new VirtualClock();
  const network = new MemoryNetwork(clock, 5);
  const heard: (RumorReceipt & { readonly from: number })[] = [];
  const nodes = Array.from({ length: count }, (_, id): StoringNode => {
    const { node, world } = assemble({
      id,
      code: CODE,
      knobs: KNOBS,
      transport: network.open(`at-${id}`),
      clock,
      seal: SEAL,
      life: 1,
      seed: id,
    });
    const onHeard =
      id === 0 ? { onHeard: (from: number, receipt: RumorReceipt) => void heard.push({ ...receipt, from }) } : {};
    const participant = createParticipant({ node, world, life: 1, badge: { name: `Ann ${id}` }, ...onHeard });
    const member = CODE.run(node, participant.world);
    node.write(statedAddresses(id, `at-${id}`, 1));
    member.join(id === 0 ? [] : ['at-0']);
    return node;
  });
  return { clock, nodes, heard };
}

test('names reach every node, and the projector gets a rumor receipt from each member', () => {
  const { clock, nodes, heard } = openVirtualRoom(12);
  clock.pass(15_000);
  for (const node of nodes) {
    expect(nodes.map(({ id }) => badgeOf(id, (key) => node.read(key))?.name)).toEqual(
      nodes.map(({ id }) => `Ann ${id}`),
    );
  }
  expect(heard).toEqual([]);
  nodes[0]!.write({ key: RUMOR_KEY, value: 'psst', version: 7, writer: 0 });
  clock.pass(20_000);
  expect(new Set(heard.map(({ from }) => from)).size).toBe(11);
  expect(new Set(heard.map(({ version }) => version))).toEqual(new Set([7]));
});

test('a partition replaces an earlier fault, splits the room, and heals', () => {
  const { clock, nodes } = openVirtualRoom(12);
  const beliefs = (from: number) => [...nodes[from]!.beliefs!.keys()].sort((a, b) => a - b);
  const injectFault = (fault: NetworkFault, version: number): void =>
    nodes[0]!.write({ key: NOTICE_KEY, value: JSON.stringify({ fault }), version, writer: 0 });
  clock.pass(5_000);
  injectFault({ loss: 0.01 }, 2);
  clock.pass(20_000);
  injectFault({ cut: 6 }, 3);
  clock.pass(FAULT_DELAY_MS + FAULT_DURATION_MS - 2_000);
  expect([beliefs(0), beliefs(11)]).toEqual([
    [6, 7, 8, 9, 10, 11],
    [0, 1, 2, 3, 4, 5],
  ]);
  clock.pass(60_000);
  expect(nodes.flatMap((_, id) => beliefs(id))).toEqual([]);
});
