/**
 * How steps 06 to 08 store membership: one update per member, whose version encodes an incarnation and a state.
 * The steps and the take-home library must stand alone, so they have their own copies of this format.
 */
import type { NodeId, Update } from '../../gossip/types.ts';

const KEY_PREFIX = 'member/';

/** Matches every key that is reserved for membership, even a malformed one, and captures what follows the prefix. */
export const MEMBER_KEY = new RegExp(`^${KEY_PREFIX}(.*)`, 's');

/** Within an incarnation, each state overrides those before it. */
const STATES = ['alive', 'suspect', 'dead'] as const;
export type MemberState = (typeof STATES)[number];

export const VERSIONS_PER_INCARNATION = STATES.length;

export function memberKey(member: NodeId): string {
  return KEY_PREFIX + member;
}

/** The member that a key describes, or undefined for any other key. */
export function memberOfKey(key: string): NodeId | undefined {
  const id = MEMBER_KEY.exec(key)?.[1] ?? '';
  return /^\d+$/.test(id) ? Number(id) : undefined;
}

/** Step 05 has no incarnations, and records only deaths, under these keys. */
export function deathKey(member: NodeId): string {
  return `dead/${member}`;
}

/** The member that a key of step 05 or a later step describes. */
export function memberIn(key: string): NodeId | undefined {
  const id = /^dead\/(\d+)$/.exec(key)?.[1];
  return id === undefined ? memberOfKey(key) : Number(id);
}

export function versionOf(incarnation: number, state: MemberState): number {
  return VERSIONS_PER_INCARNATION * incarnation + STATES.indexOf(state) + 1;
}

/** The only valid update about a member that has this version. */
export function memberUpdate(member: NodeId, version: number): Update {
  return { key: memberKey(member), value: stateOf(version) ?? '', version, writer: member };
}

export function incarnationOf(version: number): number {
  return Math.floor((version - 1) / VERSIONS_PER_INCARNATION);
}

export function stateOf(version: number): MemberState | undefined {
  return STATES[(version - 1) % VERSIONS_PER_INCARNATION];
}
