/** Removes departed members, and keeps stale gossip from bringing them back. */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import type { Context } from './context.ts';
import { addressKey, LEFT, statusKey, subjectOf } from './records.ts';

const KEEP_LEFT_ROUNDS = 60;
const KEEP_REAPED_ROUNDS = 86_400;
const MAX_REAPED = 10_000;

/** What is remembered about a removed member. It is never gossiped. */
interface Reaped {
  readonly round: number;
  readonly life: number;
  readonly statusVersion: number;
  /** Empty unless the member was declared dead. */
  readonly addresses: readonly string[];
}

export class Reaper {
  readonly #context: Context;
  readonly #absentSince = new Map<NodeId, number>();
  readonly #reaped = new Map<NodeId, Reaped>();
  #round = 0;

  constructor(context: Context) {
    this.#context = context;
  }

  /** Call once per round. Returns the members that were removed. */
  tick(): NodeId[] {
    const { membership } = this.#context;
    this.#round++;
    for (const member of membership.peers()) {
      if (membership.isLive(member)) this.#absentSince.delete(member);
      else if (!this.#absentSince.has(member)) this.#absentSince.set(member, this.#round);
    }
    for (const [member, { round }] of this.#reaped) {
      if (this.#reaped.size <= MAX_REAPED && this.#round - round <= KEEP_REAPED_ROUNDS) break;
      this.#reaped.delete(member);
    }
    const expired = [...this.#absentSince.keys()].filter((member) => this.#isExpired(member));
    for (const member of expired) this.#reap(member);
    return expired;
  }

  /** Readmits removed members that show a sign of life: a packet of their own, a restart or a refutation. */
  noticeReturns(from: NodeId, updates: readonly Update[]): void {
    this.#reaped.delete(from);
    for (const { key, value, version } of updates) {
      const member = subjectOf(key);
      if (member === undefined) continue;
      const reaped = this.#reaped.get(member);
      if (reaped === undefined) continue;
      const hasRestarted = key === addressKey(member) && value !== LEFT && version > reaped.life;
      const hasRefuted = key === statusKey(member) && value === 'alive' && version > reaped.statusVersion;
      if (hasRestarted || hasRefuted) this.#reaped.delete(member);
    }
  }

  /** Deaths of unknown members are ignored too. Otherwise, each newcomer would keep them in circulation. */
  accepts(member: NodeId, { key, value }: Update): boolean {
    if (this.#reaped.has(member)) return false;
    const isDeath = key === statusKey(member) && value === 'dead';
    return !isDeath || this.#context.membership.stateOf(member) !== undefined;
  }

  /** The addresses of members that vanished without leaving, the most recent first. */
  lostAddresses(): string[] {
    const reaped = [...this.#reaped.values()].flatMap(({ addresses }) => addresses);
    const listed = [...this.#absentSince.keys()].flatMap((member) => this.#addressesIfDead(member));
    return [...reaped, ...listed].reverse();
  }

  #addressesIfDead(member: NodeId): readonly string[] {
    const { membership, transport } = this.#context;
    return membership.stateOf(member) === 'dead' ? transport.addressesOf(member) : [];
  }

  #isExpired(member: NodeId): boolean {
    const { config, node, membership } = this.#context;
    // The steps keep probing a member until its status is dead, even if it has left.
    if ((node.read(statusKey(member))?.value ?? 'dead') !== 'dead') return false;
    const limit = membership.stateOf(member) === 'dead' ? config.rememberDead : KEEP_LEFT_ROUNDS;
    return this.#round - this.#absentSince.get(member)! >= limit;
  }

  #reap(member: NodeId): void {
    const { node, membership } = this.#context;
    this.#reaped.set(member, {
      round: this.#round,
      life: node.read(addressKey(member))?.version ?? 0,
      statusVersion: node.read(statusKey(member))?.version ?? 0,
      addresses: this.#addressesIfDead(member),
    });
    this.#absentSince.delete(member);
    membership.remove(member);
  }
}
