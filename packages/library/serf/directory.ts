import type { NodeId, Update } from '../../../src/gossip/types.ts';
import { MOST_MEMBERS } from '../../../src/wire/guard.ts';
import type { Address } from '../../../src/wire/transport.ts';
import type { Identity, MemberRecord, Status } from './codec.ts';
import { incarnationOf, memberKey, stateOf, versionOf } from '../../../src/host/node/membership.ts';

/** The local node's ID. IDs never leave this process, because memberlist identifies members by name. */
export const SELF: NodeId = 0;

const IPV4_MAPPED_PREFIX = Buffer.from('00000000000000000000ffff', 'hex');

/** Translates between memberlist's named records and step 06's numbered members. */
export class Directory {
  readonly #identities: Identity[];
  /** Step 06 has no "left" state, so this remembers which deaths were graceful. */
  readonly #left = new Set<NodeId>();
  /** Members that the node has forgotten. Their IDs are reused once the directory is full. */
  readonly #retired = new Set<NodeId>();

  constructor(self: Identity) {
    this.#identities = [self];
  }

  ids(): NodeId[] {
    return [...this.#identities.keys()];
  }

  get(id: NodeId): Identity | undefined {
    return this.#identities[id];
  }

  idOf(name: string): NodeId | undefined {
    return this.ids().find((id) => this.#identities[id]!.Node === name);
  }

  /** If an address was reused under a new name, the newer member has it. */
  idAt(address: Address): NodeId | undefined {
    return this.ids().findLast((id) => !this.#retired.has(id) && addressOf(this.#identities[id]!) === address);
  }

  /** Returns the new member's ID, or undefined if the directory is full or the member has no IPv4 address. */
  add(identity: Identity): NodeId | undefined {
    if (addressOf(identity) === undefined) return undefined;
    if (this.#identities.length < MOST_MEMBERS) return this.#identities.push(identity) - 1;
    const [reusable] = this.#retired;
    return reusable;
  }

  retire(id: NodeId): void {
    this.#retired.add(id);
  }

  replace(id: NodeId, { Incarnation, status, ...identity }: MemberRecord): void {
    if (id === SELF) return;
    this.#identities[id] = identity;
    this.#retired.delete(id);
    if (status === 'left') this.#left.add(id);
    else this.#left.delete(id);
  }

  /** Returns undefined unless the update is about a known member. */
  toRecord({ key, version, writer }: Update): MemberRecord | undefined {
    const identity = this.#identities[writer];
    const state = stateOf(version);
    if (identity === undefined || state === undefined || key !== memberKey(writer)) return undefined;
    const status = state === 'dead' && this.#left.has(writer) ? 'left' : state;
    return { ...identity, Incarnation: incarnationOf(version), status };
  }
}

export function toUpdate(id: NodeId, incarnation: number, status: Status): Update {
  const value = status === 'left' ? 'dead' : status;
  return { key: memberKey(id), value, version: versionOf(incarnation, value), writer: id };
}

/** Go represents an IPv4 address in either 4 or 16 bytes. Returns undefined for any other address. */
export function addressOf({ Addr, Port }: Identity): Address | undefined {
  const isIPv4 = Addr.length === 4 || IPV4_MAPPED_PREFIX.equals(Addr.subarray(0, -4));
  return isIPv4 ? `${Addr.subarray(-4).join('.')}:${Port}` : undefined;
}
