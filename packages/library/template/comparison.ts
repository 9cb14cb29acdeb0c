/**
 * Finds every difference between this replica and one peer's, and knows when it has finished.
 *
 * Background anti-entropy cannot know that, because a peer stays silent about the ranges that match. A comparison
 * sends a hash that matches nothing, so the peer must answer for each range, and repeats the unanswered requests.
 */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import { isNewer } from '../../../steps/03-merge/merge.ts';
import type { Version } from '../../../steps/07-anti-entropy/anti-entropy.ts';
import type { Context } from './context.ts';
import { ROOT } from './merkle-tree.ts';
import type { Hashes, Packet } from './packets.ts';
import { Retry } from './retry.ts';
import type { Sync } from './sync.ts';

const NO_MATCH = -1;

/** True if the sender is running a comparison of its own, and waits for the answer. */
export function isComparisonRequest(packet: Packet): boolean {
  return packet.type === 'hashes' && Object.values(packet.hashes).includes(NO_MATCH);
}

export class Comparison {
  readonly peer: NodeId;
  /** The entries in which the peer is ahead. */
  readonly missingHere: Version[] = [];
  /** The updates in which this member is ahead. */
  readonly missingThere: Update[] = [];
  readonly #context: Context;
  readonly #sync: Sync;
  readonly #retry: Retry;
  readonly #unanswered = new Set([ROOT]);

  constructor(context: Context, sync: Sync, peer: NodeId) {
    this.#context = context;
    this.#sync = sync;
    this.#retry = new Retry(context, peer);
    this.peer = peer;
  }

  /** Resolves to false if the peer stops answering, or if `hasBetterPeer` holds before its first answer. */
  async run(hasBetterPeer = (): boolean => false): Promise<boolean> {
    await this.#retry.until(
      () => this.#unanswered.size === 0 || (this.#unanswered.has(ROOT) && hasBetterPeer()),
      () => this.#ask([...this.#unanswered]),
    );
    return this.#unanswered.size === 0;
  }

  /** Call this with each packet from the peer. */
  receive(packet: Packet): void {
    // Replies wait behind any bulk transfer that the peer is sending.
    if (packet.type === 'delta') this.#retry.noteProgress();
    else if (packet.type === 'hashes') this.#narrow(packet);
    else if (packet.type === 'range') this.#compare(packet.range, packet.versions);
  }

  #ask(ranges: readonly string[]): void {
    for (const range of ranges) {
      this.#context.outbox.sendPaced(this.peer, { type: 'hashes', hashes: { [range]: NO_MATCH } });
    }
  }

  #narrow(packet: Hashes): void {
    const ranges = Object.keys(packet.hashes);
    const parent = ranges[0]?.slice(0, -1);
    if (ranges.length < 2 || !this.#unanswered.delete(parent!)) return;
    this.#retry.noteProgress();
    const differing = this.#sync.differingRanges(packet);
    for (const range of differing) this.#unanswered.add(range);
    this.#ask(differing);
  }

  #compare(range: string, versions: readonly Version[]): void {
    if (!this.#unanswered.delete(range)) return;
    this.#retry.noteProgress();
    // A digest has no values, so they are left out on both sides, in case step 03 breaks ties by value.
    const theirs = new Map(versions.map((entry) => [entry.key, { ...entry, value: '' }]));
    for (const entry of theirs.values()) {
      const own = this.#context.node.read(entry.key);
      if (isNewer(entry, own && { ...own, value: '' })) this.missingHere.push(entry);
    }
    for (const update of this.#sync.updatesIn(range)) {
      if (isNewer({ ...update, value: '' }, theirs.get(update.key))) this.missingThere.push(update);
    }
  }
}
