/**
 * Membership is stored as ordinary updates under reserved keys. Each member has three records:
 *
 *     member/ID    alive, suspect or dead (step 06)
 *     address/ID   where it listens, or `left`; the version is its life
 *     name/ID      its name
 */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import type { RepairMessage, Version } from '../../../steps/07-anti-entropy/anti-entropy.ts';

/** The address of a member that has left gracefully. */
export const LEFT = 'left';
/** The value of a deleted key. */
export const TOMBSTONE = '';
/** A name whose version is this far above the address's advertises the extended packet format. */
export const EXTENDED_FORMAT_OFFSET = 2;
const EAGER_PUSH_SEQ = -2;

export const statusKey = (member: NodeId): string => `member/${member}`;
export const addressKey = (member: NodeId): string => `address/${member}`;
export const nameKey = (member: NodeId): string => `name/${member}`;

export function recordKeys(member: NodeId): string[] {
  return [statusKey(member), addressKey(member), nameKey(member)];
}

/** The member that a reserved key describes; undefined for an application's key. */
export function subjectOf(key: string): NodeId | undefined {
  const digits = /^(?:member|address|name)\/(\d+)$/.exec(key)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

/** The feedback that tells a node that its push of this update was redundant. */
export function redundant({ key, version, writer }: Version): RepairMessage {
  return { type: 'feedback', key, version, writer, news: false };
}

/** Updates piggybacked on an ack that belongs to no probe. Every version stores them, and sends no feedback. */
export function eagerPush(to: NodeId, updates: readonly Update[]): RepairMessage {
  return { type: 'ack', seq: EAGER_PUSH_SEQ, origin: to, updates };
}

export function isEagerPush(message: RepairMessage): boolean {
  return message.type === 'ack' && message.seq === EAGER_PUSH_SEQ;
}

/** A ping that belongs to no probe. It only prompts the receiver to reply with its status. */
export function statusPing(origin: NodeId, updates?: readonly Update[]): RepairMessage {
  return { type: 'ping', seq: -1, origin, updates };
}
