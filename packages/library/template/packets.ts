/**
 * Encodes packets: the messages of the steps, plus a few that the library adds. There are two formats:
 *
 * - Basic: one message of the steps, as JSON. Every member reads it, including the workshop's `cluster`.
 * - Extended: a zero byte, then any number of packets as compressed lines of JSON.
 *
 * A member signals that it reads both by ending its basic messages with a tab, which JSON parsers ignore.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Digest, RepairMessage, Version } from '../../../steps/07-anti-entropy/anti-entropy.ts';
import { decode, encode } from '../../../steps/08-cluster/cluster.ts';
import { MAX_PAYLOAD_BYTES } from '../../../src/datagram/codec.ts';
import { isMessageType, withKnownFields } from './known-fields.ts';
import type { DropReason } from './stats.ts';

type RangeHashes = Readonly<Record<string, number>>;
/**
 * The sender's hashes for some ranges of its Merkle tree. Tombstones are hashed separately, because they expire.
 * A range without tombstones has no entry there.
 */
export type Hashes = { readonly type: 'hashes'; readonly hashes: RangeHashes; readonly tombstones?: RangeHashes };
/** A digest of one range. */
export type RangeDigest = { readonly type: 'range'; readonly range: string; readonly versions: readonly Version[] };
/** The sender knows a later life of the receiver. `isRunning` is true if that process still seems to be alive. */
export type Superseded = { readonly type: 'superseded'; readonly life: number; readonly isRunning: boolean };
/** Asks for the receiver's time, or with `time`, answers. `asked` is the asker's monotonic clock, and is returned. */
export type ClockPacket = { readonly type: 'clock'; readonly asked: number; readonly time?: number };
export type Packet = RepairMessage | Hashes | RangeDigest | Superseded | ClockPacket;

export type Format = 'basic' | 'extended';

const EXTENDED_MARKER = 0;
const TAB = 9;
const UTF8 = new TextDecoder('utf-8', { fatal: true });
const MAX_INFLATED_BYTES = 1024 * 1024;
/** Packets are small, and allocating zlib's default buffers would take half of the time. */
const DEFLATE_SIZES = { chunkSize: 2_048, memLevel: 5, windowBits: 13 };
/** Common substrings, which let even a single ping compress. Changing them breaks the wire format. */
const dictionary = Buffer.from(
  [
    '{"type":"range","range":"","versions":[{"type":"delta","wanted":[{"type":"push"',
    '{"type":"feedback","key":"name/address/,"news":false}{"type":"hashes","hashes":{"":',
    '{"type":"ack","seq":{"type":"ping","seq":,"origin":',
    ',"updates":[{"key":"member/","value":"alive","version":1,"writer":',
  ].join(''),
);

/** Encodes packets as payloads that fit one datagram where possible, so that each is useful if another is lost. */
export function pack(packets: readonly Packet[], format: Format): Buffer[] {
  if (format === 'basic' && packets.length > 1) return packets.flatMap((packet) => pack([packet], format));
  const text = Buffer.from(packets.map((packet) => JSON.stringify(packet)).join('\n'));
  const payload =
    format === 'basic'
      ? Buffer.concat([text, Buffer.of(TAB)])
      : Buffer.concat([Buffer.of(EXTENDED_MARKER), deflateRawSync(text, { dictionary, ...DEFLATE_SIZES })]);
  if (payload.length <= MAX_PAYLOAD_BYTES) return [payload];
  const pieces = packets.length > 1 ? packets : split(packets[0]!);
  return pieces.length > 1 ? halve(pieces).flatMap((half) => pack(half, format)) : [payload];
}

/** Splits a push, eager push or delta in two. A digest stays whole, because a missing key has a meaning there. */
export function split(packet: Packet): Packet[] {
  if ((packet.type === 'push' || packet.type === 'ack') && packet.updates !== undefined && packet.updates.length > 1) {
    return halve(packet.updates).map((updates) => ({ ...packet, updates }));
  }
  if (packet.type === 'delta' && (packet.updates.length > 1 || packet.wanted.length > 1)) {
    const wanted = halve(packet.wanted);
    return halve(packet.updates).map((updates, index) => ({ type: 'delta', updates, wanted: wanted[index]! }));
  }
  return [packet];
}

function halve<T>(items: readonly T[]): T[][] {
  const middle = Math.ceil(items.length / 2);
  return [items.slice(0, middle), items.slice(middle)];
}

/** The best format that the sender of this payload can read. */
export function senderFormat(payload: Uint8Array): Format {
  return payload[0] === EXTENDED_MARKER || payload.at(-1) === TAB ? 'extended' : 'basic';
}

/** Returns each packet, or why it was dropped. It never throws. */
export function unpack(payload: Uint8Array): (Packet | DropReason)[] {
  try {
    if (payload[0] !== EXTENDED_MARKER) return [parseMessage(JSON.parse(UTF8.decode(payload)))];
    const text = inflateRawSync(payload.subarray(1), { dictionary, maxOutputLength: MAX_INFLATED_BYTES }).toString();
    return text.split('\n').map(parseLine);
  } catch {
    return ['malformed'];
  }
}

function parseLine(line: string): Packet | DropReason {
  try {
    return parsePacket(JSON.parse(line));
  } catch {
    return 'malformed';
  }
}

function parsePacket(packet: Packet): Packet | DropReason {
  switch (packet.type) {
    case 'hashes': {
      const hashes = [...Object.values(packet.hashes), ...Object.values(packet.tombstones ?? {})];
      return hashes.every(Number.isSafeInteger) ? packet : 'malformed';
    }
    case 'range': {
      const digest = parseMessage({ type: 'digest', versions: packet.versions });
      if (typeof packet.range !== 'string' || typeof digest === 'string') return 'malformed';
      return { ...packet, versions: (digest as Digest).versions };
    }
    case 'superseded':
      return Number.isSafeInteger(packet.life) && typeof packet.isRunning === 'boolean' ? packet : 'malformed';
    case 'clock':
      return Number.isSafeInteger(packet.asked) && Number.isSafeInteger(packet.time ?? 0) ? packet : 'malformed';
    default:
      return parseMessage(packet);
  }
}

/** Step 08 rejects a field that it does not know, which would cut this member off from any later release. */
function parseMessage(message: RepairMessage): RepairMessage | DropReason {
  if (!isMessageType(message.type)) return typeof message.type === 'string' ? 'unknownType' : 'malformed';
  return decode(encode(withKnownFields(message))) ?? 'malformed';
}
