/**
 * memberlist's wire format (its `net.go`): a type byte followed by MessagePack. Field names are memberlist's own.
 * It writes the old MessagePack format, in which strings and byte arrays share one type, and reads both formats.
 */
import { crc32 } from 'node:zlib';
import { decode, decodeMulti, encode } from '@msgpack/msgpack';
import { MAX_DATAGRAM_BYTES } from '../../../src/datagram/codec.ts';
import { decompressLzw } from './lzw.ts';

const TYPE = {
  ping: 0,
  'ping-req': 1,
  ack: 2,
  suspect: 3,
  alive: 4,
  dead: 5,
  pushPull: 6,
  compound: 7,
  user: 8,
  compressed: 9,
  encrypted: 10,
  checksum: 12,
} as const;
const INTENT_TYPE = { leave: 0, join: 1 } as const;
const SERF_STATE_TYPE = 2;
/** The clock that stamps each type of Serf message: leave, join, user event and query. */
const CLOCK_OF: Readonly<Record<number, keyof Clocks>> = { 0: 'LTime', 1: 'LTime', 3: 'EventLTime', 4: 'QueryLTime' };
const STATUSES = ['alive', 'suspect', 'dead', 'left'] as const;

/** Serf sends up to 1,400 bytes plus a checksum; the rest is headroom. */
export const MAX_PACKET_BYTES = 4096;
export const MAX_STATE_BYTES = 1 << 20;
const MAX_FIELD_BYTES = 512;
/** One below the largest uint32, so that there is always a higher incarnation to refute with. */
const MAX_INCARNATION = 2 ** 32 - 2;
/** Leaves room to keep counting exactly. */
const MAX_LAMPORT_TIME = 2 ** 52;
const DECODING = { rawStrings: true, maxArrayLength: 1024 };

export type Status = (typeof STATUSES)[number];

export interface Identity {
  readonly Node: string;
  readonly Addr: Uint8Array;
  readonly Port: number;
  /** Serf's tags. Relayed unchanged, or their owner would refute the update. */
  readonly Meta: Uint8Array;
  /** Minimum, maximum and current protocol version of memberlist, then of Serf. */
  readonly Vsn: Uint8Array;
}

export interface MemberRecord extends Identity {
  readonly Incarnation: number;
  readonly status: Status;
}

export type WireMessage =
  | { type: 'ping'; SeqNo: number; Node: string }
  | { type: 'ping-req'; SeqNo: number; Node: string; Target: Uint8Array; Port: number }
  | { type: 'ack'; SeqNo: number }
  | { type: 'suspect' | 'dead'; Incarnation: number; Node: string; From: string }
  | ({ type: 'alive'; Incarnation: number } & Identity);

/** Serf's Lamport clocks for intents, user events and queries. Each holds the next unused time. */
export type Clocks = Readonly<Record<'LTime' | 'EventLTime' | 'QueryLTime', number>>;
export const ZERO_CLOCKS: Clocks = { LTime: 0, EventLTime: 0, QueryLTime: 0 };

export interface ClusterState {
  readonly members: readonly MemberRecord[];
  readonly clocks: Clocks;
}

export type DecodedState = ClusterState | 'incomplete' | 'encrypted' | 'invalid';

type Fields = Readonly<Record<string, unknown>>;

/** Packs messages into as few compound packets as fit the datagram limit. */
export function encodePackets(messages: readonly WireMessage[]): Uint8Array[] {
  const batches: Uint8Array[][] = [];
  let free = 0;
  for (const { type, ...fields } of messages) {
    const part = frame(TYPE[type], [fields]);
    if (part.length + 2 > free) {
      batches.push([]);
      free = MAX_DATAGRAM_BYTES - 2;
    }
    batches.at(-1)!.push(part);
    free -= part.length + 2;
  }
  return batches.map((parts) => {
    const lengths = parts.flatMap(({ length }) => [length >> 8, length & 0xff]);
    return Buffer.concat([Uint8Array.of(TYPE.compound, parts.length, ...lengths), ...parts]);
  });
}

/** Serf's own announcement on top of memberlist. Without a leave intent, it lists a departed member as failed. */
export function encodeIntent(intent: keyof typeof INTENT_TYPE, name: string, lamportTime: number): Uint8Array {
  return Buffer.concat([Uint8Array.of(TYPE.user), frame(INTENT_TYPE[intent], [{ LTime: lamportTime, Node: name }])]);
}

export function encodeState({ members, clocks }: ClusterState, isJoin: boolean): Uint8Array {
  const records = members.map(({ Node, status, ...rest }) => ({
    ...rest,
    Name: Node,
    State: STATUSES.indexOf(status),
  }));
  const serfState = frame(SERF_STATE_TYPE, [clocks]);
  const header = { Nodes: records.length, UserStateLen: serfState.length, Join: isJoin };
  return Buffer.concat([frame(TYPE.pushPull, [header, ...records]), serfState]);
}

/** Returns the membership messages in a UDP packet, or none if the packet is malformed or oversized. */
export function decodePacket(packet: Uint8Array): WireMessage[] {
  return decodeParts(packet, decodeMessage);
}

/** Returns, for each of Serf's own messages in a UDP packet, how far the clocks must have advanced. */
export function decodeClocks(packet: Uint8Array): Clocks[] {
  return decodeParts(packet, (message) => {
    const clock = CLOCK_OF[message[1]!];
    if (message[0] !== TYPE.user || clock === undefined) return undefined;
    const { LTime } = decode(message.subarray(2), DECODING) as Fields;
    return { ...ZERO_CLOCKS, [clock]: integer(LTime, MAX_LAMPORT_TIME) + 1 };
  });
}

/** Returns the leave intents in a UDP packet. `serf force-leave` sends one in another member's name. */
export function decodeLeaveIntents(packet: Uint8Array): { Node: string; LTime: number }[] {
  return decodeParts(packet, (message) => {
    if (message[0] !== TYPE.user || message[1] !== INTENT_TYPE.leave) return undefined;
    const { Node, LTime } = decode(message.subarray(2), DECODING) as Fields;
    return { Node: text(Node), LTime: integer(LTime, MAX_LAMPORT_TIME) };
  });
}

function decodeParts<T>(packet: Uint8Array, decodePart: (part: Uint8Array) => T | undefined): T[] {
  if (packet.length > MAX_PACKET_BYTES) return [];
  try {
    // memberlist applies each wrapper at most once and in this order, so nesting cannot multiply the work.
    const parts = splitCompound(decompress(verifyChecksum(packet), MAX_PACKET_BYTES));
    return parts.flatMap((part) => decodePart(part) ?? []);
  } catch {
    return [];
  }
}

/** Decodes the bytes received so far in a TCP push-pull. There is no length prefix: only parsing finds the end. */
export function decodeState(received: Uint8Array): DecodedState {
  if (received[0] === TYPE.encrypted) return 'encrypted';
  if (received.length > MAX_STATE_BYTES) return 'invalid';
  try {
    const message = decompress(received, MAX_STATE_BYTES);
    if (message[0] !== TYPE.pushPull) return 'invalid';
    const [header, ...values] = [...decodeMulti(message.subarray(1), DECODING)] as Fields[];
    if (header === undefined) return 'incomplete';
    const count = integer(header.Nodes);
    // Serf appends a type byte and a map, which parse as two more values.
    const hasSerfState = integer(header.UserStateLen) > 0;
    if (values.length < count + (hasSerfState ? 2 : 0)) return 'incomplete';
    const clocks = hasSerfState ? clocksIn(values[count + 1]!) : ZERO_CLOCKS;
    return { members: values.slice(0, count).map(memberRecord), clocks };
  } catch (error) {
    // The MessagePack decoder throws a RangeError when it runs out of input.
    return error instanceof RangeError ? 'incomplete' : 'invalid';
  }
}

function frame(type: number, values: readonly object[]): Uint8Array {
  return Buffer.concat([Uint8Array.of(type), ...values.map((value) => encode(value))]);
}

function verifyChecksum(packet: Uint8Array): Uint8Array {
  if (packet[0] !== TYPE.checksum) return packet;
  const payload = packet.subarray(5);
  if (Buffer.from(packet).readUInt32BE(1) !== crc32(payload)) throw new Error('checksum mismatch');
  return payload;
}

function decompress(message: Uint8Array, maxBytes: number): Uint8Array {
  if (message[0] !== TYPE.compressed) return message;
  const { Buf } = decode(message.subarray(1), DECODING) as Fields;
  return decompressLzw(bytes(Buf, maxBytes), maxBytes);
}

function splitCompound(message: Uint8Array): Uint8Array[] {
  if (message[0] !== TYPE.compound) return [message];
  const buffer = Buffer.from(message);
  const count = buffer.readUInt8(1);
  const parts: Uint8Array[] = [];
  let offset = 2 + 2 * count;
  for (let i = 0; i < count; i++) {
    const end = offset + buffer.readUInt16BE(2 + 2 * i);
    if (end > buffer.length) throw new Error('truncated compound message');
    parts.push(buffer.subarray(offset, end));
    offset = end;
  }
  return parts;
}

function decodeMessage(message: Uint8Array): WireMessage | undefined {
  const type = message[0];
  // Anything else is not about membership: nacks, and Serf's events and queries.
  if (type === undefined || type > TYPE.dead) return undefined;
  const fields = decode(message.subarray(1), DECODING) as Fields;
  if (type === TYPE.ack) return { type: 'ack', SeqNo: integer(fields.SeqNo) };

  const Node = text(fields.Node);
  if (type === TYPE.ping) return { type: 'ping', SeqNo: integer(fields.SeqNo), Node };
  if (type === TYPE['ping-req']) {
    const Port = integer(fields.Port, 0xffff);
    return { type: 'ping-req', SeqNo: integer(fields.SeqNo), Node, Target: bytes(fields.Target), Port };
  }

  const Incarnation = integer(fields.Incarnation, MAX_INCARNATION);
  if (type === TYPE.alive) return { type: 'alive', Incarnation, ...identity(Node, fields) };
  return { type: type === TYPE.dead ? 'dead' : 'suspect', Incarnation, Node, From: text(fields.From) };
}

function clocksIn({ LTime, EventLTime = 0, QueryLTime = 0 }: Fields): Clocks {
  return {
    LTime: integer(LTime, MAX_LAMPORT_TIME),
    EventLTime: integer(EventLTime, MAX_LAMPORT_TIME),
    QueryLTime: integer(QueryLTime, MAX_LAMPORT_TIME),
  };
}

function memberRecord(fields: Fields): MemberRecord {
  return {
    ...identity(text(fields.Name), fields),
    Incarnation: integer(fields.Incarnation, MAX_INCARNATION),
    status: STATUSES[integer(fields.State, STATUSES.length - 1)]!,
  };
}

function identity(name: string, { Addr, Port, Meta, Vsn }: Fields): Identity {
  return { Node: name, Addr: bytes(Addr, 16), Port: integer(Port, 0xffff), Meta: bytes(Meta), Vsn: bytes(Vsn, 16) };
}

function integer(value: unknown, max: number = 2 ** 32 - 1): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max) return value;
  throw new TypeError(`expected an integer from 0 to ${max}`);
}

function bytes(value: unknown, maxLength: number = MAX_FIELD_BYTES): Uint8Array {
  // Go encodes a nil slice as null.
  if (value === null) return new Uint8Array();
  if (value instanceof Uint8Array && value.length <= maxLength) return Uint8Array.from(value);
  throw new TypeError(`expected at most ${maxLength} bytes`);
}

function text(value: unknown): string {
  return new TextDecoder('utf-8', { fatal: true }).decode(bytes(value));
}
