/**
 * A graceful leave. The member announces it to every live peer, and hands off the updates that may exist nowhere else.
 * Both are ordinary pushes, repeated until step 04's feedback acknowledges them.
 */
import type { NodeId, Update } from '../src/gossip/types.ts';
import { statement } from '../steps/06-suspicion/suspicion.ts';
import type { Context } from './context.ts';
import { firstChunk } from './outbox.ts';
import type { Packet } from './packets.ts';
import { addressKey, LEFT, statusKey } from './records.ts';
import { waitUntil } from './timers.ts';
import type { Destination } from './transport.ts';

const ATTEMPTS_PER_ROUND = 10;
const ANNOUNCE_ATTEMPTS = 5;
/** How long a handoff may go without progress. It gives up sooner if no peer was known to be live. */
const HANDOFF_ROUNDS = 10;
const HANDOFF_ROUNDS_ALONE = 2;

export class Departure {
  readonly #context: Context;
  readonly #pending: Map<string, Update>;
  readonly #uninformed: Set<NodeId>;
  readonly #retryInterval: number;
  /** The candidates for the handoff, in the order in which they are tried. */
  #recipients: Destination[];

  /** `fallbacks` are addresses to try if no peer is live. */
  constructor(context: Context, updates: readonly Update[], fallbacks: readonly string[]) {
    const peers = context.membership.livePeers();
    this.#context = context;
    this.#pending = new Map(updates.map((update) => [update.key, update]));
    this.#uninformed = new Set(peers);
    this.#retryInterval = context.config.round / ATTEMPTS_PER_ROUND;
    this.#recipients = peers.length > 0 ? peers : [...fallbacks];
  }

  async run(): Promise<void> {
    await Promise.all([this.#handOff(), this.#announce()]);
  }

  /** A leaving member acknowledges no updates, so two that leave together never rely on each other. */
  receive(from: NodeId, packet: Packet): void {
    if (packet.type === 'feedback') {
      const { node, transport } = this.#context;
      if (packet.key === addressKey(node.id) && packet.version > transport.life) this.#uninformed.delete(from);
      if (packet.version === this.#pending.get(packet.key)?.version) this.#pending.delete(packet.key);
    } else if (packet.type === 'push') {
      const isLeaving = packet.updates.some(({ key, value }) => key === addressKey(from) && value === LEFT);
      if (!isLeaving) return;
      this.#uninformed.delete(from);
      this.#recipients = this.#recipients.filter((recipient) => recipient !== from);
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
      await waitUntil(() => this.#uninformed.size === 0, this.#retryInterval);
    }
  }

  async #handOff(): Promise<void> {
    const rounds = this.#uninformed.size > 0 ? HANDOFF_ROUNDS : HANDOFF_ROUNDS_ALONE;
    let failures = 0;
    while (this.#pending.size > 0 && this.#recipients.length > 0) {
      if (await this.#sendChunk(this.#recipients[0]!)) {
        failures = 0;
      } else if (++failures < rounds * ATTEMPTS_PER_ROUND) {
        this.#recipients.push(...this.#recipients.splice(0, 1));
      } else {
        this.#warnOfLoss();
        return;
      }
    }
  }

  /** Returns true if any update was acknowledged. */
  async #sendChunk(to: Destination): Promise<boolean> {
    const before = this.#pending.size;
    const updates = firstChunk(this.#pending.values());
    this.#context.outbox.send(to, { type: 'push', updates });
    await waitUntil(() => updates.every(({ key }) => !this.#pending.has(key)), this.#retryInterval);
    return this.#pending.size < before;
  }

  /** The last member of a cluster is expected to take the data with it, so that is not worth a warning. */
  #warnOfLoss(): void {
    const { membership, transport } = this.#context;
    if (membership.peers().every((peer) => membership.stateOf(peer) === 'left')) return;
    transport.warnOnce(`left without reaching a peer: ${this.#pending.size} update(s) may be lost`);
  }
}
