/** Carries encrypted messages between members, and tracks the address of each member's latest life. */
import type { NodeId } from '../../../src/gossip/types.ts';
import { ANYBODY, sealWith, type Cipher, type Datagram } from '../../../src/datagram/codec.ts';
import { fragment, MAX_MESSAGE_BYTES, Reassembler } from '../../../src/datagram/fragments.ts';
import type { UdpSocket } from './socket.ts';
import { Tally } from './stats.ts';

/** A member, or an address whose member is not known yet. */
export type Destination = NodeId | string;

/** Where a member is, and the life and sequence number of the message that said so. */
export interface Route {
  readonly addresses: readonly string[];
  readonly life: number;
  readonly number: number;
}

const MAX_ADDRESSES = 8;
const MAX_WARNINGS = 100;
/** How many of the latest messages to bare addresses are remembered, in case one comes back. */
const MAX_RECENT_SENDS = 256;
/** An address counts as a peer's once this many probes to it have not come back. */
const ALIAS_PROBES = 3;
const NAME_CONFLICT = 'two members have the same name; the earlier one is ignored';

export class Transport {
  onMessage: (from: NodeId, bytes: Uint8Array) => void = () => {};
  /** A datagram came from an earlier life than the known one. Return true unless that is a name conflict. */
  onStaleSender: (from: NodeId, source: string, current: Route) => boolean = () => false;
  /** A peer has returned one of this member's datagrams as stale. Return true unless that is a name conflict. */
  onRejected: (source: string) => boolean = () => false;
  readonly tally = new Tally();

  readonly #socket: UdpSocket;
  readonly #id: NodeId;
  readonly #cipher: Cipher;
  readonly #routes = new Map<NodeId, Route>();
  readonly #reassembler = new Reassembler();
  readonly #warnings = new Set<string>();
  /** Every life that this process has used, the current one last. */
  readonly #lives: number[];
  /** Addresses that lead back to this member, such as its published port behind NAT. */
  readonly #aliases = new Set<string>();
  readonly #probes = new Map<string, number>();
  /** The address that each message went to, by sequence number. */
  readonly #recentSends = new Map<number, string>();
  #sequence = 0;

  constructor(socket: UdpSocket, id: NodeId, secret: string, life: number) {
    this.#socket = socket;
    this.#id = id;
    this.#cipher = sealWith(secret);
    this.#lives = [life];
    socket.onDatagram = (sealed, source) => this.#receive(sealed, source);
  }

  get life(): number {
    return this.#lives.at(-1)!;
  }

  beginLife(life: number): void {
    this.#lives.push(life);
  }

  send(destination: Destination, message: Uint8Array): void {
    const fragments = fragment(message);
    if (fragments === undefined) {
      this.warnOnce(`dropped a message of more than ${MAX_MESSAGE_BYTES} bytes`);
      return;
    }
    const isAddress = typeof destination === 'string';
    const addresses = isAddress ? [destination] : this.addressesOf(destination);
    const header = { from: this.#id, to: isAddress ? ANYBODY : destination, life: this.life, number: ++this.#sequence };
    if (isAddress) this.#rememberSend(header.number, destination);
    for (const address of addresses) {
      for (const [part, bytes] of fragments.entries()) {
        this.#transmit(this.#cipher.seal({ ...header, part, parts: fragments.length, bytes }), address);
      }
    }
  }

  addressesOf(member: NodeId): readonly string[] {
    return this.#routes.get(member)?.addresses ?? [];
  }

  isAlias(address: string): boolean {
    return this.#aliases.has(address);
  }

  lifeOf(member: NodeId): number {
    return this.#routes.get(member)?.life ?? Infinity;
  }

  /** Records the space-separated addresses that a member advertises. The source of its datagrams overrides them. */
  addRoute(member: NodeId, advertised: string, life: number): void {
    this.#updateRoute(member, { addresses: advertised.split(' ').slice(0, MAX_ADDRESSES), life, number: 0 });
  }

  forget(member: NodeId): void {
    this.#routes.delete(member);
  }

  /** Returns false if the warning was suppressed. */
  warnOnce(warning: string): boolean {
    if (this.#warnings.has(warning) || this.#warnings.size >= MAX_WARNINGS) return false;
    this.#warnings.add(warning);
    process.emitWarning(warning);
    return true;
  }

  #transmit(datagram: Buffer, address: string): void {
    this.tally.counters.bytesSent += datagram.length;
    this.#socket.send(datagram, address);
  }

  #rememberSend(number: number, address: string): void {
    this.#recentSends.set(number, address);
    if (this.#recentSends.size > MAX_RECENT_SENDS) this.#recentSends.delete(this.#recentSends.keys().next().value!);
  }

  #updateRoute(member: NodeId, route: Route): void {
    const { life = 0, number = 0 } = this.#routes.get(member) ?? {};
    const isNewer = route.life > life || (route.life === life && route.number > number);
    if (isNewer && member < ANYBODY) this.#routes.set(member, route);
  }

  #receive(sealed: Buffer, source: string): void {
    const { counters, dropped } = this.tally;
    const datagram = this.#cipher.open(sealed);
    counters.bytesReceived += sealed.length;
    if (typeof datagram === 'string') {
      dropped[datagram === 'key' ? 'secret' : 'malformed']++;
      if (datagram !== 'large')
        this.#warnBothSides(`ignoring ${source}: it uses a different secret or version`, source);
    } else if (datagram.from === this.#id) {
      this.#receiveOwnId(datagram, source);
    } else if (datagram.to === this.#id || datagram.to === ANYBODY) {
      this.#receiveFromPeer(datagram, sealed, source);
    } else {
      dropped.misaddressed++;
    }
  }

  #receiveFromPeer(datagram: Datagram, sealed: Buffer, source: string): void {
    const { from, life, number } = datagram;
    const current = this.#routes.get(from);
    if (current !== undefined && life < current.life) {
      this.tally.dropped.stale++;
      if (this.onStaleSender(from, source, current)) return;
      // Receiving their own ID tells both processes about the conflict.
      for (const address of [source, ...current.addresses]) this.#transmit(sealed, address);
      return;
    }
    this.#updateRoute(from, { addresses: [source], life, number });
    const message = this.#reassembler.add(datagram);
    if (message !== undefined) this.onMessage(from, message);
  }

  #receiveOwnId(datagram: Datagram, source: string): void {
    const { life } = datagram;
    // The host may have gained an address since the socket was opened.
    if (!this.#socket.isOwnAddress(source)) this.#socket.refreshInterfaces();
    if (this.#socket.isOwnAddress(source)) return;
    if (!this.#lives.includes(life)) {
      this.#warnBothSides(NAME_CONFLICT, source);
    } else if (!this.#mayBeReflected(datagram) && life === this.life && !this.onRejected(source)) {
      this.warnOnce(NAME_CONFLICT);
    }
  }

  /**
   * A member's own datagram comes back if a peer rejects it as stale, but also if NAT forwards its destination to this
   * member. To tell which, it sends a probe there that is addressed to its own ID. A peer drops that.
   */
  #mayBeReflected({ to, number, bytes }: Datagram): boolean {
    if (to === this.#id) {
      this.#aliases.add(Buffer.from(bytes).toString());
      return true;
    }
    const address = this.#recentSends.get(number);
    if (address === undefined) return false;
    if (this.#aliases.has(address)) return true;
    const header = { from: this.#id, to: this.#id, life: this.life, number: 0, part: 0, parts: 0 };
    this.#transmit(this.#cipher.seal({ ...header, bytes: Buffer.from(address) }), address);
    const probes = this.#probes.get(address) ?? 0;
    this.#probes.set(address, probes + 1);
    return probes < ALIAS_PROBES;
  }

  /** Replies with an empty datagram, which triggers the same warning at the other end. */
  #warnBothSides(warning: string, address: string): void {
    if (!this.warnOnce(warning)) return;
    const header = { from: this.#id, to: ANYBODY, life: this.life, number: 0, part: 0, parts: 0 };
    this.#transmit(this.#cipher.seal({ ...header, bytes: Buffer.alloc(0) }), address);
  }
}
