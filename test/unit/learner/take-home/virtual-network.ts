/** Runs the take-home library on virtual time, sockets and DNS, with seeded randomness. */
import { EventEmitter } from 'node:events';
import { setImmediate as settle } from 'node:timers/promises';
import { loadLibrary, type Library } from '../../../../src/authoring/bench/serf/load-library.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { VirtualClock } from '../../../../src/wire/memory.ts';
import type { Transport } from '../../../../src/wire/transport.ts';
import { formatAddress, parseAddress } from '../../../../take-home/address.ts';
import type { Gossip, Options } from '../../../../take-home/index.ts';

export const SECRET = 'for tests';
export const SEEDS = ['127.0.0.1:7001', '127.0.0.1:7002'];
const INTERFACES = { lo: [{ address: '127.0.0.1', cidr: '127.0.0.1/8', internal: true }] };

export class VirtualNetwork {
  readonly clock = new VirtualClock();
  readonly random = new SeededRandom(1);
  readonly dns = new Map<string, string>();
  readonly warnings: string[] = [];
  drop: (from: string, to: string) => boolean = () => false;
  /** Added to the wall clock, in milliseconds. */
  skew = 0;
  datagrams = 0;
  bytes = 0;
  readonly #library: Library;
  readonly #sockets = new Map<string, EventEmitter>();
  #nextPort = 40_000;

  constructor(bundle: string) {
    const lookup = async (name: string) => {
      if (!this.dns.has(name)) throw new Error(`ENOTFOUND ${name}`);
      return [{ address: this.dns.get(name), family: 4 }];
    };
    const modules = {
      'node:dgram': { createSocket: ({ signal }: { signal: AbortSignal }) => this.#createSocket(signal) },
      'node:dns/promises': { lookup },
      'node:os': { networkInterfaces: () => INTERFACES },
    };
    this.#library = loadLibrary(bundle, modules, {
      setTimeout: (callback: () => void, delay: number) => this.clock.after(delay, callback),
      clearTimeout: (cancel: () => void) => cancel(),
      setImmediate: (callback: () => void) => this.clock.after(1, callback),
      queueMicrotask: (callback: () => void) => this.clock.after(0, callback),
      Date: { now: () => 1.8e12 + Math.floor(this.clock.now()) + this.skew },
      Math: Object.create(Math, { random: { value: () => this.random.next() } }),
      process: { emitWarning: (warning: string) => this.warnings.push(warning) },
    });
  }

  async rounds(count: number): Promise<void> {
    for (let round = 0; round < count; round++) {
      this.clock.pass(1_000);
      await settle();
    }
  }

  /** Advances time until the promise settles. */
  async finish<T>(promise: Promise<T>): Promise<T> {
    const settled = promise.then(() => true);
    while (!(await Promise.race([settled, settle(false)]))) this.clock.pass(10);
    return promise;
  }

  join(name: string, options: Partial<Options> = {}): Promise<Gossip> {
    return this.finish(this.#library.join({ name, secret: SECRET, seeds: SEEDS, ...options }));
  }

  /** Starts all members at once, and lets 20 rounds pass. */
  async group(size: number, options: Partial<Options> = {}): Promise<[Gossip, Gossip, Gossip, ...Gossip[]]> {
    const first = await this.join('n0', options);
    const joins = Array.from({ length: size - 1 }, (_, index) => {
      return this.#library.join({ name: `n${index + 1}`, secret: SECRET, seeds: SEEDS, ...options });
    });
    const others = await this.finish(Promise.all(joins));
    await this.rounds(20);
    return [first, ...others] as [Gossip, Gossip, Gossip];
  }

  crash({ address }: Gossip): void {
    this.#sockets.delete(address);
  }

  async isolate({ address }: Gossip, rounds: number): Promise<void> {
    this.drop = (from, to) => from === address || to === address;
    await this.rounds(rounds);
    this.drop = () => false;
  }

  /** A transport for a member of the workshop's `cluster`. */
  transport(port: number): Transport {
    const socket = this.#createSocket();
    socket.bind({ address: '127.0.0.1', port });
    return {
      address: `127.0.0.1:${port}`,
      send: (to, datagram) => socket.send(datagram, parseAddress(to)?.port ?? 0, '127.0.0.1'),
      listen: (listener) =>
        socket.on('message', (datagram, from) => listener(`${from.address}:${from.port}`, datagram)),
      close: async () => socket.close(),
    };
  }

  #createSocket(signal?: AbortSignal) {
    const events = new EventEmitter();
    let own = { address: '', port: 0 };
    let key = '';
    const isOpen = () => this.#sockets.get(key) === events;
    const close = () => {
      if (isOpen()) this.#sockets.delete(key);
    };
    const bind = ({ address, port }: typeof own) => {
      own = { address: address.replace('0.0.0.0', '127.0.0.1'), port: port || this.#nextPort++ };
      key = formatAddress({ host: own.address, port: own.port });
      if (!this.#sockets.has(key)) this.#sockets.set(key, events);
      queueMicrotask(() => (isOpen() ? events.emit('listening') : events.emit('error', new Error('EADDRINUSE'))));
      return events;
    };
    const send = (datagram: Uint8Array, port: number, host: string) => {
      if (!isOpen()) return;
      const to = formatAddress({ host, port });
      this.datagrams++;
      this.bytes += datagram.length + 28;
      if (this.drop(key, to)) return;
      this.clock.after(1, () => this.#sockets.get(to)?.emit('message', Buffer.from(datagram), own));
    };
    signal?.addEventListener('abort', close);
    return Object.assign(events, { bind, send, close, address: () => own });
  }
}
