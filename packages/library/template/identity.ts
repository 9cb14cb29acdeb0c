/**
 * Publishes this member's name and address, and reclaims the name after a restart.
 *
 * Peers listen only to a member's latest life, which is normally its start time. If the clock was set back, the
 * previous run looks later. The member then moves its life past that one, much as it would refute a suspicion.
 */
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import type { Context } from './context.ts';
import { pack, type Superseded } from './packets.ts';
import { addressKey, EXTENDED_FORMAT_OFFSET, LEFT, nameKey, recordKeys } from './records.ts';
import type { Destination, Route } from './transport.ts';

/** Well within the six bytes that a datagram has for it. */
const MAX_LIFE = 2 ** 46;
const FIRST_GUESS = 60_000;
/** Datagrams from before a restart can arrive late. Only a sender that persists for this long is a second process. */
const CONFLICT_ROUNDS = 3;
const KEEP_STALE_SENDER_ROUNDS = 60;

export class Identity {
  readonly #context: Context;
  readonly #address: string;
  /** An established member yields to a running namesake. Otherwise, the two would outbid each other forever. */
  #isEstablished = false;
  #guess = FIRST_GUESS;
  /** For each address that has sent a datagram from a superseded life, the rounds since it first did. */
  readonly #staleSenders = new Map<string, number>();

  constructor(context: Context, address: string) {
    this.#context = context;
    this.#address = address;
    context.transport.onStaleSender = (from, source, current) => this.#notifyStaleSender(from, source, current);
    context.transport.onRejected = (source) => this.#guessLaterLife(source);
    this.#publish();
  }

  /** True once this member has had a live peer. */
  get isEstablished(): boolean {
    return this.#isEstablished;
  }

  /** Call this after each message that a peer has sent to the node. */
  confirm(): void {
    this.#isEstablished ||= this.#context.membership.livePeers().length > 0;
  }

  /** Call once per round. */
  tick(): void {
    for (const [source, rounds] of this.#staleSenders) {
      if (rounds < KEEP_STALE_SENDER_ROUNDS) this.#staleSenders.set(source, rounds + 1);
      else this.#staleSenders.delete(source);
    }
  }

  onSuperseded(from: NodeId, { life, isRunning }: Superseded): void {
    if (isRunning && this.#isEstablished) return;
    if (life > this.#context.transport.life) this.#movePast(life, from);
  }

  /** Checks whether an incoming update is this member's address from another life. */
  inspect(from: NodeId, { key, value, version }: Update): void {
    if (key !== addressKey(this.#context.node.id)) return;
    const isRunning = value !== LEFT && value !== this.#address;
    this.onSuperseded(from, { type: 'superseded', life: version, isRunning });
  }

  #publish(): void {
    const { node, config, transport } = this.#context;
    const { life } = transport;
    node.write({ key: addressKey(node.id), value: this.#address, version: life, writer: node.id });
    node.write({ key: nameKey(node.id), value: config.name, version: life + EXTENDED_FORMAT_OFFSET, writer: node.id });
  }

  #movePast(life: number, peer: Destination): void {
    if (life > MAX_LIFE) return;
    const { node, transport, outbox } = this.#context;
    // Skip the versions that the other life may have used for its records.
    transport.beginLife(life + EXTENDED_FORMAT_OFFSET + 1);
    this.#publish();
    const records = recordKeys(node.id).flatMap((key) => node.read(key) ?? []);
    const versions = records.map(({ key, version, writer }) => ({ key, version, writer }));
    outbox.send(peer, { type: 'digest', versions });
  }

  #notifyStaleSender(from: NodeId, source: string, current: Route): boolean {
    const { membership, transport } = this.#context;
    const isRunning = membership.isLive(from) && !current.addresses.includes(source);
    const notice: Superseded = { type: 'superseded', life: current.life, isRunning };
    for (const payload of pack([notice], 'extended')) transport.send(source, payload);
    if (!isRunning) return true;
    const rounds = this.#staleSenders.get(source) ?? 0;
    this.#staleSenders.set(source, rounds);
    return rounds < CONFLICT_ROUNDS;
  }

  /** A basic-format peer returns a stale datagram without saying which life it knows, so search in doubling steps. */
  #guessLaterLife(source: string): boolean {
    if (this.#isEstablished) return false;
    this.#movePast(this.#context.transport.life + this.#guess, source);
    this.#guess *= 2;
    return true;
  }
}
