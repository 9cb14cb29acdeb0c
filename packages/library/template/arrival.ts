/**
 * A join. The member looks for a peer, and downloads whatever that peer holds before `join` resolves. Otherwise, a
 * rolling restart could replace every replica with an empty one.
 */
import type { NodeId } from '../../../src/gossip/types.ts';
import { Comparison, isComparisonRequest } from './comparison.ts';
import type { Context } from './context.ts';
import type { Discovery } from './discovery.ts';
import type { Packet } from './packets.ts';
import { statusPing, subjectOf } from './records.ts';
import { ATTEMPTS_PER_ROUND, Retry, retryInterval } from './retry.ts';
import type { Sync } from './sync.ts';
import { waitUntil, type Timers } from './timers.ts';

/**
 * `synced`: the member has a peer's state. `alone`: no peer replied. `partial`: a peer replied, but the download
 * stalled. In every case, gossip keeps running and catches up when it can.
 */
export type JoinResult = 'synced' | 'alone' | 'partial';

const SEARCH_ROUNDS = 2;
/**
 * Members that restart together must not mistake each other's empty replicas for the cluster's state. So a joining
 * member serves no download until running members, which look for their seeds twice per round, could have found it.
 */
const WITHHOLD_ROUNDS = 0.75;
/** Each stalled download takes a round. Fewer are tolerated once one download is complete. */
const MAX_STALLS = 10;
const MAX_STALLS_WHEN_SYNCED = 2;
/** A peer may list a member's records and yet withhold them, so they are requested only this often. */
const RECORD_REQUESTS = 4;
/** A basic-format peer never says that it has sent everything. This many fruitless digests in a row stand in. */
const FRUITLESS_DIGESTS = 3;

export class Arrival {
  /** The peers whose state has been downloaded. */
  readonly sources: NodeId[] = [];
  readonly #context: Context;
  readonly #sync: Sync;
  readonly #responders = new Set<NodeId>();
  /** Peers that are joining or leaving themselves. A slow clock can make one of them look like the oldest. */
  readonly #unsettled = new Set<NodeId>();
  #download: { readonly peer: NodeId; receive(packet: Packet): void } | undefined;
  #isWithholding = false;
  #isStopped = false;

  constructor(context: Context, sync: Sync) {
    this.#context = context;
    this.#sync = sync;
  }

  /** Call this if the member has just started. */
  withhold(timers: Timers): void {
    this.#isWithholding = true;
    timers.after(WITHHOLD_ROUNDS * this.#context.config.round, () => {
      this.#isWithholding = false;
    });
  }

  async run(discovery: Discovery): Promise<JoinResult> {
    await this.#search(discovery);
    const [peer] = this.#responders;
    return peer === undefined ? 'alone' : this.download(peer);
  }

  /** Starts with the given peer, and moves on to better sources as it learns of them. */
  async download(first: NodeId): Promise<'synced' | 'partial'> {
    this.#responders.add(first);
    let peer = first;
    const stalled: NodeId[] = [];
    while (!this.sources.includes(peer) && !this.#isStopped) {
      const isBasic = this.#context.outbox.formatFor(peer) === 'basic';
      const hasBetterSource = (): boolean => this.#bestSource(stalled) !== peer;
      const isComplete = await (isBasic ? this.#downloadBasic(peer) : this.#downloadFrom(peer, hasBetterSource));
      if (isComplete) this.sources.push(peer);
      else if (!hasBetterSource()) stalled.push(peer);
      if (stalled.length >= (this.sources.length > 0 ? MAX_STALLS_WHEN_SYNCED : MAX_STALLS)) break;
      peer = this.#bestSource(stalled);
    }
    return this.sources.length > 0 ? 'synced' : 'partial';
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Returns true if background anti-entropy should not answer the packet. */
  receive(from: NodeId, packet: Packet): boolean {
    if (this.#isStopped) return false;
    if (packet.type !== 'superseded') this.#responders.add(from);
    if (isComparisonRequest(packet)) {
      this.#unsettled.add(from);
      return this.#isWithholding;
    }
    if (from !== this.#download?.peer) return false;
    this.#download.receive(packet);
    return packet.type === 'hashes' || packet.type === 'range';
  }

  /** A member that is its own only seed waits too: if it has restarted, its peers are looking for it. */
  async #search(discovery: Discovery): Promise<void> {
    const { config, node, outbox } = this.#context;
    if (config.seeds.length === 0) return;
    const hasReply = (): boolean => this.#responders.size > 0;
    for (let attempt = 0; attempt < SEARCH_ROUNDS * ATTEMPTS_PER_ROUND && !hasReply(); attempt++) {
      for (const seed of discovery.seeds()) outbox.send(seed, statusPing(node.id));
      await waitUntil(hasReply, retryInterval(this.#context));
      // The search starts over for as long as a live seed may be waiting behind a slow name.
      if (!hasReply() && discovery.hurrySeeds(retryInterval(this.#context))) attempt = 0;
    }
  }

  /** The first peer to reply may have just started itself. The one that has run longest is the safest source. */
  #bestSource(stalled: readonly NodeId[]): NodeId {
    const { membership, transport, outbox } = this.#context;
    // Behind a partition, trying one listed member after another would use up the attempts before any responder's turn.
    const listed = this.sources.length > 0 || stalled.length % 2 === 1 ? membership.livePeers() : [];
    const others = listed.filter((peer) => outbox.formatFor(peer) === 'extended');
    const penalty = (peer: NodeId): number =>
      stalled.filter((other) => other === peer).length + Number(this.#unsettled.has(peer));
    const candidates = [...this.sources, ...this.#responders, ...others];
    return candidates.sort((a, b) => penalty(a) - penalty(b) || transport.lifeOf(a) - transport.lifeOf(b) || a - b)[0]!;
  }

  async #downloadFrom(peer: NodeId, hasBetterSource: () => boolean): Promise<boolean> {
    const comparison = new Comparison(this.#context, this.#sync, peer);
    this.#download = comparison;
    if (!(await comparison.run(hasBetterSource))) return false;

    const wanted = new Map(comparison.missingHere.map(({ key, version }) => [key, version]));
    const retry = new Retry(this.#context, peer);
    const receive = (packet: Packet): void => {
      if (packet.type !== 'delta') return;
      for (const { key, version } of packet.updates) {
        if (version < (wanted.get(key) ?? Infinity)) continue;
        wanted.delete(key);
        retry.noteProgress();
      }
    };
    this.#download = { peer, receive };
    let requests = 0;
    const request = (): void => {
      this.#context.outbox.sendPaced(peer, { type: 'delta', updates: [], wanted: [...wanted.keys()] });
      if (++requests < RECORD_REQUESTS) return;
      for (const key of wanted.keys()) {
        if (subjectOf(key) !== undefined) wanted.delete(key);
      }
    };
    return retry.until(() => wanted.size === 0, request);
  }

  async #downloadBasic(peer: NodeId): Promise<boolean> {
    const { node, outbox } = this.#context;
    const retry = new Retry(this.#context, peer);
    let fruitless = 0;
    const receive = (packet: Packet): void => {
      if (packet.type === 'ack') fruitless++;
      if (packet.type !== 'delta') return;
      if (packet.updates.every(({ key }) => subjectOf(key) !== undefined || node.read(key) !== undefined)) return;
      fruitless = 0;
      retry.noteProgress();
    };
    this.#download = { peer, receive };
    const request = (): void => {
      this.#sync.start(peer);
      outbox.sendPaced(peer, statusPing(node.id));
    };
    return retry.until(() => fruitless >= FRUITLESS_DIGESTS, request);
  }
}
