import type { NodeId, Random, World } from '../gossip/types.ts';
import { ANYBODY, MAX_LOCAL_PAYLOAD_BYTES, type Cipher, type Rejection } from '../datagram/codec.ts';
import { fragment, Reassembler } from '../datagram/fragments.ts';
import { AddressBook } from './address-book.ts';
import { MOST_A_SECOND, type Address, type Clock, type Transport } from './transport.ts';
import { RateLimit } from './rate-limit.ts';

/** Why a datagram that arrived was dropped. `form`: authentic, but its header is invalid; `other`: for another node; `flood`: too many of one sender. */
export type Dropped = Rejection | 'form' | 'other' | 'flood';

export interface Traffic {
  sent: number;
  received: number;
  bytesSent: number;
  bytesReceived: number;
  /** Messages that could not be sent: too large, or to a node whose address nobody has told. */
  unsent: number;
  dropped: Partial<Record<Dropped, number>>;
}

export interface WorldSetup {
  /** From 0 to 2^48 − 2. */
  readonly id: NodeId;
  readonly transport: Transport;
  readonly clock: Clock;
  readonly seal: Cipher;
  readonly random: Random;
  /** When this life of the node began, in milliseconds since 1970: greater than that of any life before. */
  readonly life: number;
  /** Called when a reason to drop is met for the first time. */
  readonly onDropped?: (why: Dropped, from: Address) => void;
  /** Called when a node tries to join although a later life of it is known. */
  readonly onStaleJoin?: (id: NodeId, from: Address) => void;
}

/** A world on a network. */
export interface WiredWorld extends World {
  readonly traffic: Readonly<Traffic>;
  readonly addresses: AddressBook;
  /** Sends from now on as this later life. */
  beginLife(life: number): void;
  close(): Promise<void>;
}

/** Others can name any number, and a node repeats what it hears. */
function isId(id: NodeId): boolean {
  return Number.isSafeInteger(id) && id >= 0 && id < ANYBODY;
}

/** The world of one node over a transport: sealed, addressed, cut into datagrams that fit. */
export function openWorld({ id, transport, clock, seal, random, life, onDropped, onStaleJoin }: WorldSetup): WiredWorld {
  if (!isId(id)) throw new Error(`a node ID must be an integer from 0 to ${ANYBODY - 1}, but got ${id}`);
  const traffic: Traffic = { sent: 0, received: 0, bytesSent: 0, bytesReceived: 0, unsent: 0, dropped: {} };
  const addresses = new AddressBook();
  const parts = new Reassembler();
  const limit = new RateLimit(clock, MOST_A_SECOND);
  const timers = new Set<() => void>();
  let listener: (from: NodeId, bytes: Uint8Array) => void = () => {};
  let number = 0;
  let closed = false;

  const drop = (why: Dropped, from: Address): void => {
    const before = traffic.dropped[why] ?? 0;
    traffic.dropped[why] = before + 1;
    if (before === 0) onDropped?.(why, from);
  };

  const post = (place: Address, datagram: Uint8Array): void => {
    traffic.sent++;
    traffic.bytesSent += datagram.length;
    transport.send(place, datagram);
  };

  transport.listen((address, datagram) => {
    if (closed) return;
    traffic.received++;
    traffic.bytesReceived += datagram.length;
    const envelope = seal.open(datagram);
    if (typeof envelope === 'string') return drop(envelope, address);
    if (envelope.part >= envelope.parts || envelope.from === ANYBODY) return drop('form', address);
    // A seed list may include this member under another name.
    if (envelope.from === id && envelope.life === life && envelope.to === ANYBODY) return;
    if (envelope.from === id) return drop('form', address);
    if (envelope.to !== ANYBODY && envelope.to !== id) return drop('other', address);
    if (!limit.allows(envelope.from)) return drop('flood', address);
    if (envelope.to === ANYBODY && addresses.isSuperseded(envelope)) onStaleJoin?.(envelope.from, address);
    addresses.heard(envelope, address);
    const bytes = parts.add(envelope);
    if (bytes !== undefined) listener(envelope.from, bytes);
  });

  return {
    random,
    traffic,
    addresses,
    send(to, bytes) {
      if (closed) return;
      const places = typeof to === 'string' ? [to] : isId(to) ? addresses.find(to) : [];
      const cut = fragment(bytes, MAX_LOCAL_PAYLOAD_BYTES);
      if (places.length === 0 || cut === undefined) return void traffic.unsent++;
      number = (number + 1) % 2 ** 32;
      for (const [part, piece] of cut.entries()) {
        const datagram = new Uint8Array(seal.seal({ from: id, to: typeof to === 'string' ? ANYBODY : to, life, number, part, parts: cut.length, bytes: piece }));
        for (const place of places) post(place, datagram);
      }
    },
    after(milliseconds, then) {
      const cancel = clock.after(milliseconds, () => {
        timers.delete(cancel);
        if (!closed) then();
      });
      timers.add(cancel);
      return () => {
        timers.delete(cancel);
        cancel();
      };
    },
    listen: (next) => void (listener = next),
    beginLife: (later) => void (life = later),
    close() {
      closed = true;
      for (const cancel of timers) cancel();
      return transport.close();
    },
  };
}
