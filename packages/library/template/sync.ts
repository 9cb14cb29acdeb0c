/**
 * Anti-entropy whose cost depends on the differences between two replicas, not on their size.
 *
 * A sync starts with the root hash of a Merkle tree. Where hashes differ, the two members take turns narrowing the
 * range, until it is small enough for step 07's exchange of a digest and deltas.
 */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import type { Delta, Digest, Version } from '../../../steps/07-anti-entropy/anti-entropy.ts';
import { encode } from '../../../steps/08-cluster/cluster.ts';
import type { Context } from './context.ts';
import { MAX_MESSAGE_BYTES } from '../../../src/datagram/fragments.ts';
import { MerkleTree, ROOT, subranges } from './merkle-tree.ts';
import type { Hashes, RangeDigest } from './packets.ts';
import { recordKeys, statusPing, subjectOf, TOMBSTONE } from './records.ts';
import { isExpired } from './store.ts';

const MAX_DIGEST_KEYS = 32;
const CATCH_UP_ROUNDS = 5;

export class Sync {
  readonly #context: Context;
  /** Lists every key, and hashes values and live members. Departed members are dropped at different times. */
  readonly #tree = new MerkleTree();
  /** Hashes the tombstones that have not expired. */
  readonly #tombstones = new MerkleTree();
  readonly #recentSenders = new Set<NodeId>();
  readonly #changedMembers = new Set<NodeId>();
  #catchUpRounds = 0;
  #nextSlice = 0;

  constructor(context: Context) {
    this.#context = context;
  }

  valueChanged(key: string): void {
    const update = this.#context.node.read(key);
    if (update === undefined) this.#tree.delete(key);
    else this.#tree.set(update, update.value !== TOMBSTONE);
    if (update?.value === TOMBSTONE && !isExpired(update, this.#context)) this.#tombstones.set(update, true);
    else this.#tombstones.delete(key);
  }

  memberChanged(member: NodeId): void {
    this.#changedMembers.add(member);
  }

  heardFrom(member: NodeId): void {
    this.#recentSenders.add(member);
  }

  /** Syncs in every round for a while, to spread updates that are not being pushed. */
  catchUp(): void {
    this.#catchUpRounds = CATCH_UP_ROUNDS;
  }

  /** Call once per round. */
  tick(): void {
    const { membership } = this.#context;
    // A packet from an unknown or departed member means that one of the two has missed something.
    const stranger = [...this.#recentSenders].findLast((member) => !membership.isLive(member));
    this.#recentSenders.clear();
    if (stranger !== undefined) this.start(stranger);
    if (this.#catchUpRounds > 0) {
      this.#catchUpRounds--;
      this.#startWithLivePeer();
    }
  }

  /** Step 07 has picked a peer. If it has departed, use a live one: `Discovery` takes care of lost members. */
  startScheduled(peer: NodeId): void {
    if (this.#context.membership.isLive(peer)) this.start(peer);
    else this.#startWithLivePeer();
  }

  differingRanges({ hashes, tombstones = {} }: Hashes): string[] {
    this.#indexMembers();
    return Object.keys(hashes).filter((range) => {
      if (hashes[range] !== this.#tree.hashOf(range)) return true;
      return (tombstones[range] ?? 0) !== this.#tombstones.hashOf(range);
    });
  }

  onHashes(from: NodeId, packet: Hashes): void {
    const { outbox } = this.#context;
    if (ROOT in packet.hashes && outbox.hasBacklog(from)) return;
    for (const range of this.differingRanges(packet)) {
      if (this.#shouldNarrow(range)) this.#sendHashes(from, subranges(range));
      else outbox.sendPaced(from, { type: 'range', range, versions: this.#versionsIn(range) });
    }
  }

  onRangeDigest(from: NodeId, { range, versions }: RangeDigest): void {
    this.#indexMembers();
    if (this.#tree.keysIn(range).length > 2 * MAX_DIGEST_KEYS && this.#shouldNarrow(range)) {
      this.#sendHashes(from, subranges(range));
      return;
    }
    const deltas = this.#context.node.answerDigest(from, { type: 'digest', versions }, this.updatesIn(range));
    for (const delta of deltas) this.sendDelta(from, delta);
  }

  /** Sends membership first, and omits the leftover records of unlisted members so that they die out. */
  sendDelta(to: NodeId, { updates, wanted }: Delta): void {
    const { membership, outbox } = this.#context;
    const records: Update[] = [];
    const values: Update[] = [];
    for (const update of updates) {
      const member = subjectOf(update.key);
      if (member === undefined) values.push(update);
      else if (member === to || membership.stateOf(member) !== undefined) records.push(update);
    }
    // Keep each member's records together: they compress better and tend to share a datagram.
    records.sort((a, b) => a.writer - b.writer);
    outbox.sendPaced(to, { type: 'delta', updates: [...records, ...values], wanted });
  }

  #startWithLivePeer(): void {
    for (const peer of this.#context.membership.randomLivePeers(1)) this.start(peer);
  }

  start(peer: NodeId): void {
    const { outbox } = this.#context;
    this.#indexMembers();
    if (outbox.hasBacklog(peer)) return;
    if (outbox.formatFor(peer) === 'extended') this.#sendHashes(peer, [ROOT]);
    else this.#startBasic(peer);
  }

  /** A basic-format peer needs a complete digest. If that is too large, send it the state in slices instead. */
  #startBasic(peer: NodeId): void {
    const { node, membership, outbox, transport } = this.#context;
    const digest: Digest = { type: 'digest', versions: this.#versionsIn(ROOT) };
    if (encode(digest).length < MAX_MESSAGE_BYTES) {
      outbox.sendPaced(peer, digest);
      return;
    }
    if (!membership.isKnownBasic(peer)) {
      outbox.send(peer, statusPing(node.id));
      return;
    }
    transport.warnOnce('too many keys for a member of node rumor cluster: some values may never arrive');
    const slices = subranges(ROOT);
    const slice = slices[this.#nextSlice++ % slices.length]!;
    this.sendDelta(peer, { type: 'delta', updates: this.updatesIn(slice), wanted: recordKeys(peer) });
  }

  #shouldNarrow(range: string): boolean {
    return this.#tree.keysIn(range).length > MAX_DIGEST_KEYS && subranges(range).length > 0;
  }

  #sendHashes(to: NodeId, ranges: readonly string[]): void {
    const hashes = Object.fromEntries(ranges.map((range) => [range, this.#tree.hashOf(range)]));
    const withTombstones = ranges.filter((range) => this.#tombstones.hashOf(range) !== 0);
    const tombstones = Object.fromEntries(withTombstones.map((range) => [range, this.#tombstones.hashOf(range)]));
    this.#context.outbox.sendPaced(to, { type: 'hashes', hashes, tombstones });
  }

  updatesIn(range: string): Update[] {
    this.#indexMembers();
    return this.#tree.keysIn(range).flatMap((key) => this.#context.node.read(key) ?? []);
  }

  #versionsIn(range: string): Version[] {
    return this.updatesIn(range).map(({ key, version, writer }) => ({ key, version, writer }));
  }

  #indexMembers(): void {
    const { node, membership } = this.#context;
    for (const member of [node.id, ...this.#changedMembers]) {
      for (const key of recordKeys(member)) {
        const update = node.read(key);
        if (update === undefined) this.#tree.delete(key);
        else this.#tree.set(update, membership.isLive(member));
      }
    }
    this.#changedMembers.clear();
  }
}
