import { crc32 } from 'node:zlib';
import { encode } from '@msgpack/msgpack';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createNode } from '../../../../solutions/06-suspicion/suspicion.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { VirtualClock } from '../../../../src/wire/memory.ts';
import { SerfBridge } from '../../serf/bridge.ts';
import {
  decodeClocks,
  decodePacket,
  encodeIntent,
  decodeState,
  encodePackets,
  encodeState,
  MAX_PACKET_BYTES,
  MAX_STATE_BYTES,
} from '../../serf/codec.ts';
import type { MemberRecord, WireMessage } from '../../serf/codec.ts';
import { decompressLzw } from '../../serf/lzw.ts';

const identity = (Node: string, Port: number) => ({
  Node,
  Port,
  Addr: Uint8Array.of(127, 0, 0, 1),
  Meta: Uint8Array.of(255, 128),
  Vsn: Uint8Array.of(1, 5, 2, 2, 5, 4),
});
const record = (name: string, port: number): MemberRecord => ({
  ...identity(name, port),
  Incarnation: 1,
  status: 'alive',
});
const CLOCKS = { LTime: 5, EventLTime: 6, QueryLTime: 7 };
const PING: WireMessage = { type: 'ping', SeqNo: 77, Node: 'me' };
const PING_REQ: WireMessage = { type: 'ping-req', SeqNo: 900, Node: 'b', Target: Uint8Array.of(127, 0, 0, 1), Port: 3 };

/** "me" on port 1, with the peers "a" and "b" on ports 2 and 3. */
function joined() {
  const clock = new VirtualClock();
  const sent: (WireMessage & { to: number })[] = [];
  const bridge = new SerfBridge({
    createNode,
    self: identity('me', 1),
    random: new SeededRandom(1),
    after: (milliseconds, callback) => clock.after(milliseconds, callback),
    send: (to, packet) => sent.push(...decodePacket(packet).map((each) => ({ ...each, to: Number(to.split(':')[1]) }))),
  });
  bridge.merge({ members: [record('a', 2), record('b', 3)], clocks: CLOCKS });
  const receive = (port: number, ...messages: WireMessage[]) => {
    bridge.receive(`127.0.0.1:${port}`, encodePackets(messages)[0]!);
    return sent.splice(0);
  };
  const statuses = () => bridge.members().map(({ status }) => status);
  return { bridge, clock, sent, receive, statuses };
}

test('as a proxy, the node returns the ack under the sequence number of the request', () => {
  const { receive } = joined();
  const ping = receive(2, PING_REQ).find((message) => message.type === 'ping')!;
  expect(ping).toMatchObject({ to: 3, Node: 'b' });
  expect(receive(3, { type: 'ack', SeqNo: ping.SeqNo })).toContainEqual({ to: 2, type: 'ack', SeqNo: 900 });
});

test('a forced leave is refuted once, unless the member is leaving', () => {
  const intents: number[] = [];
  const bridge = new SerfBridge({
    createNode,
    self: identity('me', 1),
    random: new SeededRandom(1),
    after() {},
    send: (_, packet) => intents.push(...decodeClocks(packet).map(({ LTime }) => LTime - 1)),
  });
  bridge.merge({ members: [record('a', 2)], clocks: CLOCKS });
  bridge.announceJoin();
  function answersTo(name: string, time: number): number[] {
    intents.length = 0;
    bridge.receive('127.0.0.1:2', encodeIntent('leave', name, time));
    return intents;
  }
  expect(answersTo('a', 10)).toEqual([]);
  expect(answersTo('me', 20)).toEqual([22]);
  expect(answersTo('me', 20)).toEqual([]);
  bridge.announceIntent('leave');
  expect(answersTo('me', 30)).toEqual([]);
});

test('a peer that is only reachable through a proxy stays alive, and rumors cool without feedback', () => {
  const { bridge, clock, sent, receive, statuses } = joined();
  let last: WireMessage[] = [];
  for (let round = 0; round < 10; round++) {
    bridge.startRound();
    clock.pass(1000);
    last = [...sent];
    for (const message of sent.splice(0)) {
      if (message.to === 2 && 'SeqNo' in message) receive(2, { type: 'ack', SeqNo: message.SeqNo });
    }
  }
  expect(statuses()).toEqual(['alive', 'alive', 'alive']);
  expect(last.map(({ type }) => type)).toEqual(['alive', 'ping', 'ping-req']);
});

test('the node refutes a suspicion in its next ack', () => {
  const replies = joined().receive(2, { type: 'suspect', Node: 'me', Incarnation: 7, From: 'a' }, PING);
  expect(replies).toMatchObject([
    { type: 'alive', Node: 'me', Incarnation: 8 },
    { type: 'ack', SeqNo: 77 },
  ]);
});

test('a ping from an unknown member is acked, but a ping for another name is not', () => {
  expect(joined().receive(9, PING)).toEqual([{ to: 9, type: 'ack', SeqNo: 77 }]);
  expect(joined().receive(2, { ...PING, Node: 'previous' })).toEqual([]);
});

test('a death in a push-pull is a suspicion, and a self-reported death is a leave', () => {
  const { bridge, receive, statuses } = joined();
  bridge.merge({ members: [{ ...record('a', 2), status: 'dead' }], clocks: CLOCKS });
  receive(3, { type: 'dead', Node: 'b', Incarnation: 1, From: 'b' });
  expect(statuses()).toEqual(['alive', 'suspect', 'left']);
});

/** Runs rounds in which "a" acks every probe, and returns the accusations that the node sent. */
function accusationsIn({ bridge, clock, sent, receive }: ReturnType<typeof joined>, rounds: number) {
  const all = [];
  for (let round = 0; round < rounds; round++) {
    bridge.startRound();
    clock.pass(1000);
    for (const message of sent.splice(0)) {
      all.push(message);
      if (message.to === 2 && 'SeqNo' in message) all.push(...receive(2, { type: 'ack', SeqNo: message.SeqNo }));
    }
  }
  return all.filter((message) => 'From' in message);
}

test('a relayed suspicion keeps its accuser, and one from a push-pull goes only to the suspect', () => {
  const gossiped = joined();
  gossiped.receive(2, { type: 'suspect', Node: 'b', Incarnation: 1, From: 'witness' });
  expect(new Set(accusationsIn(gossiped, 2).map(({ From }) => From))).toEqual(new Set(['witness']));

  const synced = joined();
  synced.bridge.merge({ members: [{ ...record('b', 3), status: 'suspect' }], clocks: CLOCKS });
  expect(new Set(accusationsIn(synced, 2).map(({ to }) => to))).toEqual(new Set([3]));
  expect(synced.bridge.sharedMembers().map(({ status }) => status)).toEqual(['alive', 'alive', 'alive']);
});

test('a leave is never passed on, and is forgotten after 30 rounds', () => {
  const cluster = joined();
  const { bridge, receive, statuses } = cluster;
  receive(3, { type: 'dead', Node: 'b', Incarnation: 4, From: 'b' });
  expect(bridge.sharedMembers().map(({ Node }) => Node)).toEqual(['me', 'a']);
  expect(accusationsIn(cluster, 30)).toEqual([]);
  receive(2, { type: 'dead', Node: 'b', Incarnation: 4, From: 'b' });
  expect(statuses()).toEqual(['alive', 'alive']);
  receive(2, { type: 'alive', Incarnation: 1, ...identity('b', 3) });
  expect(statuses()).toEqual(['alive', 'alive', 'alive']);
});

test('a member that rejoins in an old incarnation is asked to refute its leave', () => {
  const { receive } = joined();
  const leave = { type: 'dead', Node: 'b', Incarnation: 4, From: 'b' } as const;
  receive(3, leave);
  expect(receive(2, { type: 'alive', Incarnation: 1, ...identity('b', 9) })).toEqual([{ ...leave, to: 9 }]);
});

test('deaths declared during a partition are not spread after it heals', () => {
  const cluster = joined();
  for (let round = 0; round < 15; round++) {
    cluster.bridge.startRound();
    cluster.clock.pass(1000);
  }
  expect(cluster.statuses()).toEqual(['alive', 'dead', 'dead']);
  cluster.receive(2, { type: 'alive', Incarnation: 2, ...identity('a', 2) });
  expect(accusationsIn(cluster, 3)).toEqual([]);
});

test.each([
  ['leave', 0, 'LTime'],
  ['join', 1, 'LTime'],
  ['user event', 3, 'EventLTime'],
  ['query', 4, 'QueryLTime'],
])('a push-pull carries a clock that is past the latest %s', (_name, type, clock) => {
  const { bridge } = joined();
  for (const LTime of [40, 20, 'invalid']) bridge.receive('127.0.0.1:2', Uint8Array.of(8, type, ...encode({ LTime })));
  bridge.merge({ members: [], clocks: CLOCKS });
  expect(decodeState(encodeState(bridge.sharedState(), false))).toMatchObject({ clocks: { ...CLOCKS, [clock]: 41 } });
});

test('many updates are split into packets of at most 1,400 bytes', () => {
  const messages = Array.from({ length: 100 }, (_, i) => ({
    type: 'alive' as const,
    Incarnation: 1,
    ...identity(`n${i}`, i),
  }));
  const packets = encodePackets(messages);
  expect(Math.max(...packets.map(({ length }) => length))).toBeLessThanOrEqual(1400);
  expect(packets.flatMap(decodePacket)).toEqual(messages);
});

test('a push-pull is incomplete until its last byte', () => {
  const members = [record('a', 2), record('b', 3)];
  const bytes = encodeState({ members, clocks: CLOCKS }, true);
  for (let end = 1; end < bytes.length; end++) expect(decodeState(bytes.subarray(0, end))).toBe('incomplete');
  expect(decodeState(bytes)).toEqual({ members, clocks: CLOCKS });
  expect(decodeState(Buffer.concat([bytes], MAX_STATE_BYTES + 1))).toBe('invalid');
});

test('truncated, oversized and corrupted packets are dropped', () => {
  const packet = encodePackets([PING])[0]!;
  for (let end = 0; end < packet.length; end++) expect(decodePacket(packet.subarray(0, end))).toEqual([]);
  expect(decodePacket(Buffer.concat([packet], MAX_PACKET_BYTES + 1))).toEqual([]);
  const checked = Buffer.concat([Buffer.alloc(5, 12), packet]);
  expect(decodePacket(checked)).toEqual([]);
  checked.writeUInt32BE(crc32(packet), 1);
  expect(decodePacket(checked)).toEqual([PING]);
});

test('decompression stops at its limit', () => {
  // Each code repeats the previous run plus one byte, so 200 codes expand to 20,100 bytes.
  const codes = [97, ...Array.from({ length: 199 }, (_, i) => 258 + i), 257];
  const bits = codes.reduceRight((all, code) => (all << 9n) | BigInt(code), 0n);
  const bomb = Uint8Array.from({ length: 227 }, (_, i) => Number((bits >> BigInt(8 * i)) & 255n));
  expect(decompressLzw(bomb, 20_100)).toEqual(new Uint8Array(20_100).fill(97));
  expect(() => decompressLzw(bomb, MAX_PACKET_BYTES)).toThrow('too large');
});

test('the node survives any packets, and still acks afterward', async () => {
  const valid = encodePackets([PING, PING_REQ, { type: 'alive', Incarnation: 2, ...identity('c', 4) }])[0]!;
  const mutated = fc
    .tuple(fc.nat(valid.length - 1), fc.nat(255))
    .map(([at, byte]) => Uint8Array.from(valid).with(at, byte));
  const value = fc.oneof(fc.constantFrom('me', 'a', null, -1, 2 ** 32 - 1, 0.5, [], {}), fc.nat(5), fc.uint8Array());
  const names = ['SeqNo', 'Node', 'From', 'Target', 'Port', 'Incarnation', 'Addr', 'Meta', 'Vsn', 'Buf', 'Nodes'];
  const fields = fc.record(Object.fromEntries(names.map((name) => [name, value])));
  const mistyped = fc.tuple(fc.nat(13), fields).map(([type, body]) => Uint8Array.of(type, ...encode(body)));
  const property = fc.property(fc.array(fc.oneof(fc.uint8Array(), mutated, mistyped)), (packets) => {
    const { bridge, clock, receive } = joined();
    for (const packet of packets) {
      decodeState(packet);
      bridge.receive('127.0.0.1:2', packet);
      bridge.startRound();
      clock.pass(1000);
    }
    expect(receive(2, { ...PING, SeqNo: 12_345 })).toContainEqual({ to: 2, type: 'ack', SeqNo: 12_345 });
    expect(bridge.members()[0]).toMatchObject({ ...identity('me', 1), status: 'alive' });
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});
