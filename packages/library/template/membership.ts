/** The member list, read from the node's records. */
import type { NodeId } from '../../../src/gossip/types.ts';
import { selectPeers } from '../../../steps/01-peer-selection/select-peers.ts';
import type { State } from '../../../steps/06-suspicion/suspicion.ts';
import { random } from './options.ts';
import type { Format } from './packets.ts';
import { addressKey, EXTENDED_FORMAT_OFFSET, LEFT, nameKey, recordKeys, statusKey } from './records.ts';
import type { StepRunner } from './step-runner.ts';
import type { Destination, Transport } from './transport.ts';

export interface Peer {
  readonly name: string;
  /** `suspect`: it failed a probe. `dead`: it did not refute that in time. `left`: it left gracefully. */
  readonly state: 'alive' | 'suspect' | 'dead' | 'left';
}

interface Entry {
  /** The version of the address record that was last applied. */
  life?: number;
  /** The format that the member's own packets have signaled. */
  format?: Format;
  /** The life that sent those packets. */
  formatLife?: number;
  /** Stays true until a returning member is alive again, so that it is never reported as dead in between. */
  hasLeft?: boolean;
}

/** The library's IDs are 48-bit hashes of names. The workshop's `cluster` uses small ones, unless told otherwise. */
const MAX_USUAL_CLUSTER_ID = 2 ** 32;
const MAX_CLUSTER_ID = 2 ** 41;

export class Membership {
  readonly #node: StepRunner;
  readonly #transport: Transport;
  readonly #entries = new Map<NodeId, Entry>();

  constructor(node: StepRunner, transport: Transport) {
    this.#node = node;
    this.#transport = transport;
  }

  /** Every other member that this one has heard of, even if its status has not arrived yet. */
  peers(): NodeId[] {
    return [...this.#entries.keys()].filter((member) => member !== this.#node.id);
  }

  livePeers(): NodeId[] {
    return this.peers().filter((member) => this.isLive(member));
  }

  /** Peers that have sent a packet, but whose status has not arrived yet. */
  newcomers(): NodeId[] {
    const senders = this.peers().filter((member) => this.#entries.get(member)!.format !== undefined);
    return senders.filter((member) => this.stateOf(member) === undefined && !this.hasLeft(member));
  }

  randomLivePeers(count: number): NodeId[] {
    return selectPeers(this.#node.id, [this.#node.id, ...this.livePeers()], count, random);
  }

  stateOf(member: NodeId): Peer['state'] | undefined {
    const status = this.#statusOf(member);
    return status !== undefined && this.#entries.get(member)?.hasLeft ? 'left' : status;
  }

  isLive(member: NodeId): boolean {
    const state = this.stateOf(member);
    return state === 'alive' || state === 'suspect';
  }

  hasLeft(member: NodeId): boolean {
    return this.#entries.get(member)?.hasLeft === true;
  }

  /** A member is listed once all its records have arrived. Members of `cluster` have no names, and go by ID. */
  describe(member: NodeId): Peer | undefined {
    const state = this.stateOf(member);
    if (state === undefined || this.#node.read(addressKey(member)) === undefined) return undefined;
    const name = this.#node.read(nameKey(member))?.value;
    if (name !== undefined) return { name, state };
    const limit = this.isKnownBasic(member) ? MAX_CLUSTER_ID : MAX_USUAL_CLUSTER_ID;
    return member < limit ? { name: String(member), state } : undefined;
  }

  formatFor(to: Destination): Format {
    if (typeof to === 'string') return 'basic';
    const { format, life = 0 } = this.#entries.get(to) ?? {};
    const isAdvertised = this.#node.read(nameKey(to))?.version === life + EXTENDED_FORMAT_OFFSET;
    return format ?? (isAdvertised ? 'extended' : 'basic');
  }

  /** `formatFor` also assumes the basic format while a member's records are still arriving. */
  isKnownBasic(member: NodeId): boolean {
    return this.#entries.get(member)?.format === 'basic';
  }

  heardFrom(member: NodeId, format: Format): void {
    const entry = this.#entryFor(member);
    entry.format = format;
    entry.formatLife = this.#transport.lifeOf(member);
  }

  /** Call this after a member's records may have changed. */
  refresh(member: NodeId): void {
    const entry = this.#entryFor(member);
    const address = this.#node.read(addressKey(member));
    if (address?.value === LEFT) {
      entry.hasLeft = true;
      return;
    }
    if (this.#statusOf(member) !== 'dead') entry.hasLeft = false;
    if (address === undefined || address.version === entry.life) return;
    // A restarted member may run different software.
    if (address.version > (entry.formatLife ?? 0)) entry.format = undefined;
    entry.life = address.version;
    this.#transport.addRoute(member, address.value, address.version);
  }

  remove(member: NodeId): void {
    for (const key of recordKeys(member)) this.#node.forget(key);
    this.#entries.delete(member);
    this.#transport.forget(member);
  }

  #statusOf(member: NodeId): State | undefined {
    return this.#node.read(statusKey(member))?.value as State | undefined;
  }

  #entryFor(member: NodeId): Entry {
    const entry = this.#entries.get(member) ?? {};
    this.#entries.set(member, entry);
    return entry;
  }
}
