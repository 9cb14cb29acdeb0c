import { expect, onTestFinished, test, vi } from 'vitest';
import { badgeOf } from '../../room/badge.ts';
import { decodeMessage, encodeMessage, type RoomMessage } from '../../room/bulletin.ts';
import { FAULT_DURATION_MS, RUMOR_KEY } from '../../room/notice.ts';
import { startParticipant } from '../../room/start-participant.ts';
import { MemoryNetwork, VirtualClock } from '../../../../src/wire/memory.ts';
import { CODE } from '../../../../test/unit/cluster/virtual-cluster.ts';

/** Starts `count` nodes on an in-memory network with a virtual clock. Node 0 is the projector. */
function openVirtualRoom(count: number) {
  const clock = new VirtualClock();
  const network = new MemoryNetwork(clock, 5);
  // Each member derives its random seed from the current time.
  vi.useFakeTimers({ toFake: ['Date'], now: 1 });
  onTestFinished(() => void vi.useRealTimers());
  const heard: (RoomMessage & { readonly from: number })[] = [];
  const members = Array.from({ length: count }, (_, id) =>
    startParticipant({
      id,
      code: CODE,
      secret: 'secret',
      clock,
      transports: { transport: network.open(`at-${id}`), addresses: [`at-${id}`] },
      seeds: id === 0 ? [] : ['at-0'],
      badge: { name: `Ann ${id}` },
      onMessage: (from, message) => void heard.push({ ...message, from }),
    }),
  );
  return { clock, members, nodes: members.map(({ node }) => node), heard };
}

test('a flood of bulletins gets three reports a second, and their question ends with them', () => {
  const { clock, members, heard } = openVirtualRoom(2);
  const question = { number: 1, text: 'Why?', answers: ['a', 'b', 'c'] } as const;
  clock.pass(5_000);
  for (let sentAt = 0; sentAt < 50; sentAt++) {
    members[0]!.wired.send(1, encodeMessage({ type: 'bulletin', run: 1, sentAt, lines: [], question }));
  }
  clock.pass(1_000);
  expect(members[1]!.news().question).toEqual(question);
  clock.pass(10_000);
  expect(members[1]!.news().question).toBeUndefined();
  expect(heard).toHaveLength(3);
});

test('a bulletin that was overtaken by a later one is ignored', () => {
  const { clock, members } = openVirtualRoom(2);
  clock.pass(5_000);
  const linesAfter = (run: number, sentAt: number) => {
    members[0]!.wired.send(1, encodeMessage({ type: 'bulletin', run, sentAt, lines: [`${run} at ${sentAt}`] }));
    clock.pass(100);
    return members[1]!.news().lines;
  };
  expect([linesAfter(1, 9), linesAfter(1, 8), linesAfter(2, 1)]).toEqual([['1 at 9'], ['1 at 9'], ['2 at 1']]);
});

test.each([
  { rumor: null },
  { rumor: { received: '1', pushed: 1 } },
  { outage: { probe: { at: 1, proxies: [1, 2, 3, 4, 5] } } },
  { lunch: 'x'.repeat(5_000) },
])('refuses invalid report %#', (fields) => {
  const report = { type: 'report', run: 1, sentAt: 1, now: 1 } as const;
  expect(decodeMessage(encodeMessage(report))).toEqual(report);
  expect(decodeMessage(Buffer.from(JSON.stringify({ ...report, ...fields })))).toBeUndefined();
});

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
  for (const receipt of heard) expect(receipt).toMatchObject({ type: 'heard', version: 7 });
});

test.each([
  ['delivered', 0, 1],
  ['dropped', 1, 0],
])('a message is %s when the loss rate is %d', (_, loss, expected) => {
  const { clock, members, heard } = openVirtualRoom(2);
  clock.pass(5_000);
  members[1]!.follow({ run: 1, sentAt: 0, lines: [], fault: { loss } });
  members[1]!.world.send(0, encodeMessage({ type: 'report', run: 1, sentAt: 0, now: 0 }));
  clock.pass(100);
  expect(heard).toHaveLength(expected);
});

test('a partition splits the room, and heals once the bulletins stop', () => {
  const { clock, members, nodes } = openVirtualRoom(12);
  const beliefs = (from: number) => [...nodes[from]!.beliefs!.keys()].sort((a, b) => a - b);
  clock.pass(25_000);
  for (let sentAt = 0; sentAt < FAULT_DURATION_MS; sentAt += 1_000) {
    for (const member of members) member.follow({ run: 1, sentAt, lines: [], fault: { cut: 6 } });
    clock.pass(1_000);
  }
  expect([beliefs(0), beliefs(11)]).toEqual([
    [6, 7, 8, 9, 10, 11],
    [0, 1, 2, 3, 4, 5],
  ]);
  clock.pass(60_000);
  expect(nodes.flatMap((_, id) => beliefs(id))).toEqual([]);
});
