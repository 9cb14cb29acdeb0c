/** Carries the messages of your node over UDP: knows where the others are, and cuts what is too long for a datagram. */
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram';
import { once } from 'node:events';
import type { NodeId, World } from '../src/gossip/types.ts';
import { ANYBODY, ROOM, sealWith } from './datagram.ts';

const MOST_PARTS = 48;
/** So many incomplete messages are kept, and so many warnings: what others send must not fill the memory. */
const MOST_KEPT = 100;

export interface WireOptions {
  readonly id: NodeId;
  readonly secret: string;
  readonly host: string;
  /** The first that is free is taken. 0 is any that is free. */
  readonly ports: readonly number[];
  /** When this life of the member began, in milliseconds since 1970. */
  readonly life: number;
}

/** Where a member is, and what said so: a message of one of its lives. */
type Place = Readonly<{ addresses: readonly string[]; life: number; number: number }>;

export async function openWire({ id, secret, host, ports, life }: WireOptions) {
  const { seal, open } = sealWith(secret);
  const places = new Map<NodeId, Place>();
  const incomplete = new Map<string, Buffer[]>();
  const warnings = new Set<string>();
  const timers = new Set<NodeJS.Timeout>();
  const closing = new AbortController();
  let listener: Parameters<World['listen']>[0] = () => {};
  let number = 0;

  const warnOnce = (sentence: string): boolean => {
    if (warnings.has(sentence) || warnings.size >= MOST_KEPT) return false;
    process.emitWarning(sentence);
    return warnings.add(sentence).size > 0;
  };

  const post = (datagram: Uint8Array, address: string): void => {
    const [ip, port] = address.split(':');
    try {
      socket.send(datagram, Number(port), ip, () => {});
    } catch {
      // Others can say that they are anywhere. What is no address gets nothing.
    }
  };

  /** Believes the later life, and in one life the later message. False where a later life is known. */
  const learn = (about: NodeId, place: Place): boolean => {
    const { life = 0, number = 0 } = places.get(about) ?? {};
    if (place.life > life || (place.life === life && place.number > number)) places.set(about, place);
    return place.life >= life;
  };

  const receive = (datagram: Buffer, sender: RemoteInfo): void => {
    const address = `${sender.address}:${sender.port}`;
    const opened = open(datagram);
    if (opened === undefined) {
      // They cannot read the answer either, so they are warned, too.
      const nothing = { from: id, to: ANYBODY, life, number: 0, part: 0, parts: 0, bytes: Buffer.alloc(0) };
      if (warnOnce(`ignoring ${address}: it uses a different secret or version`)) post(seal(nothing), address);
      return;
    }
    const { from, to, life: born, number: count, part, parts, bytes } = opened;
    if (from === id) {
      if (warnOnce('two members have the same name; the earlier one is ignored')) post(datagram, address);
      return;
    }
    if ((to !== id && to !== ANYBODY) || part >= parts || parts > MOST_PARTS) return;
    if (!learn(from, { addresses: [address], life: born, number: count })) {
      // An earlier life that still speaks is another member of that name. Whoever hears itself knows it, too.
      return [address, ...places.get(from)!.addresses].forEach((each) => post(datagram, each));
    }
    const message = `${from} ${born} ${count}`;
    const pieces = incomplete.get(message) ?? Array<Buffer>(parts);
    pieces[part] = bytes;
    incomplete.set(message, pieces);
    if (incomplete.size > MOST_KEPT) incomplete.delete(incomplete.keys().next().value!);
    if (Object.keys(pieces).length < parts) return;
    incomplete.delete(message);
    listener(from, new Uint8Array(Buffer.concat(pieces)));
  };

  const listenAt = async ([port, ...others]: readonly number[]): Promise<Socket> => {
    const opened = createSocket({ type: 'udp4', signal: closing.signal }).on('message', receive);
    try {
      await once(opened.bind(port, host), 'listening');
    } catch (error) {
      opened.close();
      if (others.length === 0) throw error;
      return listenAt(others);
    }
    return opened.on('error', (error) => process.emitWarning(error)).once('error', () => (opened.close(), reopen()));
  };
  let socket = await listenAt(ports);
  const { port } = socket.address();
  /** After an error, a socket on Windows receives no more. A new one takes its port, as soon as that can be had. */
  const reopen = (): void => void wire.after(250, () => void listenAt([port]).then((next) => (socket = next), reopen));

  const wire = {
    address: `${host}:${port}`,
    send(to: NodeId | string, bytes: Uint8Array): void {
      const addresses = typeof to === 'string' ? [to] : (places.get(to)?.addresses ?? []);
      const parts = Math.ceil(bytes.length / ROOM);
      if (parts > MOST_PARTS) return void warnOnce('too many keys for one message: some values may never arrive');
      number++;
      for (let part = 0; part < parts; part++) {
        const piece = Buffer.from(bytes.subarray(part * ROOM, (part + 1) * ROOM));
        const envelope = { from: id, to: typeof to === 'string' ? ANYBODY : to, life, number, part, parts };
        for (const address of addresses) post(seal({ ...envelope, bytes: piece }), address);
      }
    },
    listen: (next: typeof listener): void => void (listener = next),
    after(milliseconds: number, then: () => void): () => void {
      const timer = setTimeout(() => (timers.delete(timer), then()), milliseconds);
      timers.add(timer);
      return () => clearTimeout(timer);
    },
    /** A member has said that it is at these addresses, in the life that began then. */
    stated(about: NodeId, addresses: string, since: number): void {
      learn(about, { addresses: addresses.split(' ').slice(0, 8), life: since, number: 0 });
    },
    close(): void {
      timers.forEach(clearTimeout);
      closing.abort();
    },
  };
  return wire;
}
