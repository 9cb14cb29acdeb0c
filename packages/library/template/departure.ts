/**
 * A graceful leave. The member announces it to every live peer, compares its replica with one that is staying, and
 * hands over what that peer lacks. Both are ordinary pushes, repeated until step 04's feedback acknowledges them.
 */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import { selectPeers } from '../../../steps/01-peer-selection/select-peers.ts';
import { statement } from '../../../steps/06-suspicion/suspicion.ts';
import { Comparison } from './comparison.ts';
import type { Context } from './context.ts';
import type { Discovery } from './discovery.ts';
import { random } from './options.ts';
import { firstChunk } from './outbox.ts';
import type { Packet } from './packets.ts';
import { addressKey, LEFT, statusKey, statusPing } from './records.ts';
import { ATTEMPTS_PER_ROUND, retryInterval } from './retry.ts';
import type { Sync } from './sync.ts';
import { waitUntil } from './timers.ts';

const ANNOUNCE_ATTEMPTS = 5;
/** Pinging every peer would flood a cluster whose members all leave at once. */
const CANDIDATES_PER_ATTEMPT = 3;
/** How long a handoff may go without progress. It gives up sooner if no peer is known to be live. */
const HANDOFF_ROUNDS = 10;
const HANDOFF_ROUNDS_ALONE = 2;

export class Departure {
  readonly #context: Context;
  readonly #sync: Sync;
  readonly #discovery: Discovery;
  /** The updates that no peer is known to hold. */
  readonly #pending: Map<string, Update>;
  readonly #uninformed: Set<NodeId>;
  /** Peers that are leaving at the same time. */
  readonly #leaving = new Set<NodeId>();
  /** Peers that have replied, and so can take the data. */
  readonly #recipients = new Set<NodeId>();
  readonly #fallbacks: readonly string[];
  #comparison: Comparison | undefined;

  /** `fallbacks` are addresses, besides the seeds, that may have a member that this one does not consider live. */
  constructor(
    context: Context,
    sync: Sync,
    discovery: Discovery,
    updates: readonly Update[],
    fallbacks: readonly string[],
  ) {
    this.#context = context;
    this.#sync = sync;
    this.#discovery = discovery;
    this.#pending = new Map(updates.map((update) => [update.key, update]));
    this.#uninformed = new Set(context.membership.livePeers());
    this.#fallbacks = fallbacks;
  }

  /** Resolves to the number of updates that could not be handed over. */
  async run(): Promise<number> {
    await Promise.all([this.#announce(), this.#handOff()]);
    return this.#pending.size;
  }

  /** Has every known peer left, or begun to? */
  isLastMember(): boolean {
    const { membership } = this.#context;
    return membership.peers().every((peer) => this.#leaving.has(peer) || membership.hasLeft(peer));
  }

  /** A leaving member acknowledges nothing, so two that leave together never rely on each other. */
  receive(from: NodeId, packet: Packet): void {
    if (from === this.#comparison?.peer) this.#comparison.receive(packet);
    if (packet.type === 'ack' || packet.type === 'feedback') this.#recipients.add(from);
    if (packet.type === 'feedback') {
      const { node, transport } = this.#context;
      if (packet.key === addressKey(node.id) && packet.version > transport.life) this.#uninformed.delete(from);
      if (packet.version === this.#pending.get(packet.key)?.version) this.#pending.delete(packet.key);
    } else if (packet.type === 'ping') {
      // The sender has missed the announcement, and may be looking for a peer to take its own data.
      this.#context.outbox.send(from, { type: 'push', updates: this.#farewell() });
    } else if (packet.type === 'push') {
      const isLeaving = packet.updates.some(({ key, value }) => key === addressKey(from) && value === LEFT);
      if (!isLeaving) return;
      this.#leaving.add(from);
      this.#uninformed.delete(from);
      this.#recipients.delete(from);
    }
  }

  #farewell(): Update[] {
    const { node, transport } = this.#context;
    const incarnation = Math.floor((node.read(statusKey(node.id))!.version - 1) / 3);
    return [
      { key: addressKey(node.id), value: LEFT, version: transport.life + 1, writer: node.id },
      statement(node.id, incarnation, 'dead'),
    ];
  }

  async #announce(): Promise<void> {
    const updates = this.#farewell();
    for (let attempt = 0; attempt < ANNOUNCE_ATTEMPTS; attempt++) {
      for (const peer of this.#uninformed) this.#context.outbox.send(peer, { type: 'push', updates });
      await waitUntil(() => this.#uninformed.size === 0, retryInterval(this.#context));
    }
  }

  /** Each attempt that fails takes about a round. */
  async #handOff(): Promise<void> {
    let failures = 0;
    while (this.#pending.size > 0) {
      const hasPeers = this.#stayingPeers().length > 0;
      if (failures >= (hasPeers ? HANDOFF_ROUNDS : HANDOFF_ROUNDS_ALONE)) return;
      // The other members may all have restarted on new addresses.
      if (!hasPeers || failures > 0) await this.#discovery.resolveSeeds();
      if (!hasPeers && this.#addresses().length === 0 && this.#recipients.size === 0) return;
      const before = this.#pending.size;
      const recipient = await this.#findRecipient();
      if (recipient !== undefined) {
        if (await this.#compareWith(recipient)) await this.#pushTo(recipient);
        this.#recipients.delete(recipient);
      }
      failures = this.#pending.size < before ? 0 : failures + 1;
    }
  }

  #addresses(): string[] {
    return [...this.#discovery.seeds(), ...this.#fallbacks];
  }

  #stayingPeers(): NodeId[] {
    return this.#context.membership.livePeers().filter((peer) => !this.#leaving.has(peer));
  }

  /** Prefers the peer that has run longest, because that is the one that a restarted member downloads from. */
  async #findRecipient(): Promise<NodeId | undefined> {
    const { node, outbox, transport } = this.#context;
    const byAge = (a: NodeId, b: NodeId): number => transport.lifeOf(a) - transport.lifeOf(b) || a - b;
    const [oldest] = this.#stayingPeers().sort(byAge);
    if (oldest !== undefined) {
      await waitUntil(() => !this.#uninformed.has(oldest), retryInterval(this.#context));
    }
    const hasReply = (): boolean => this.#recipients.size > 0;
    for (let attempt = 0; attempt < ATTEMPTS_PER_ROUND && !hasReply(); attempt++) {
      const peers = selectPeers(node.id, [node.id, ...this.#stayingPeers()], CANDIDATES_PER_ATTEMPT, random);
      const candidates = [...peers, ...this.#addresses()];
      if (candidates.length === 0) break;
      for (const candidate of candidates) outbox.send(candidate, statusPing(node.id));
      await waitUntil(hasReply, retryInterval(this.#context));
    }
    const recipients = [...this.#recipients].sort(byAge);
    return recipients.find((peer) => outbox.formatFor(peer) === 'extended') ?? recipients[0];
  }

  /** Drops the pending updates that the peer already holds. A basic-format peer cannot tell, so it gets them all. */
  async #compareWith(peer: NodeId): Promise<boolean> {
    if (this.#context.outbox.formatFor(peer) === 'basic') return true;
    this.#comparison = new Comparison(this.#context, this.#sync, peer);
    if (!(await this.#comparison.run())) return false;
    const lacking = new Set(this.#comparison.missingThere.map(({ key }) => key));
    for (const key of this.#pending.keys()) {
      if (!lacking.has(key)) this.#pending.delete(key);
    }
    return true;
  }

  async #pushTo(peer: NodeId): Promise<void> {
    let failures = 0;
    while (this.#pending.size > 0 && failures < ATTEMPTS_PER_ROUND) {
      const before = this.#pending.size;
      const updates = firstChunk(this.#pending.values());
      this.#context.outbox.send(peer, { type: 'push', updates });
      await waitUntil(() => updates.every(({ key }) => !this.#pending.has(key)), retryInterval(this.#context));
      failures = this.#pending.size < before ? 0 : failures + 1;
    }
  }
}
