/** Runs the take-home library on virtual time, sockets and DNS, with seeded randomness. A round is 1,000 ms. */
import { EventEmitter } from 'node:events';
import { setImmediate as settle } from 'node:timers/promises';
import { formatAddress, parseAddress } from '../../../src/datagram/endpoint.ts';
import type { Gossip, Options } from '../template/index.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { VirtualClock } from '../../../src/wire/memory.ts';
import type { Transport } from '../../../src/wire/transport.ts';
import { loadLibrary, type Library } from './load-library.ts';
import { LOOPBACK } from './ports.ts';
import { IP_AND_UDP_HEADER_BYTES } from './subject.ts';

export const SECRET = 'for tests';
export const SEEDS = ['127.0.0.1:7001', '127.0.0.1:7002'];
const INTERFACES = { lo: [{ address: LOOPBACK, cidr: '127.0.0.1/8', internal: true }] };
const ROUND = 1_000;
/** Promises run between steps of virtual time. The library polls its own at this interval. */
const STEP = 10;
const EPOCH = 1.8e12;

interface Binding {
  readonly address: string;
  readonly port: number;
}

interface VirtualSocket extends EventEmitter {
  bind(binding: Binding | number, host?: string): EventEmitter;
  send(datagram: Uint8Array, port: number, host: string): void;
  close(onClosed?: () => void): void;
  address(): Binding;
}

/** One run of one member. */
class VirtualProcess {
  pausedUntil = 0;
  hasCrashed = false;
  skew = 0;
  /** How long its monotonic clock has been stopped, including the current sleep. */
  slept = 0;
}

export interface JoinOptions extends Partial<Options> {
  /** Another build of the library. */
  readonly bundle?: string;
  /** Added to this member's wall clock, in milliseconds. */
  readonly skew?: number;
}

export class VirtualNetwork {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  /** A pending promise stands for a slow lookup. */
  readonly dns = new Map<string, string | string[] | Promise<string>>();
  /** Runs before each system call of the library, and may throw to make it fail. */
  onSystemCall: (name: 'lookup' | 'networkInterfaces' | 'bind' | 'send') => void = () => {};
  /** The public IP address of each host behind NAT. Other hosts cannot reach its private one. */
  readonly publicHosts = new Map<string, string>();
  readonly warnings: string[] = [];
  drop: (from: string, to: string) => boolean = () => false;
  /** In milliseconds, for the datagrams that are sent from now on. */
  latency = 1;
  datagrams = 0;
  bytes = 0;
  largestDatagram = 0;
  readonly #bundle: string;
  readonly #sockets = new Map<string, { readonly events: EventEmitter; readonly owner: VirtualProcess }>();
  readonly #processes = new WeakMap<Gossip, VirtualProcess>();
  #nextPort = 40_000;

  constructor(bundle: string, seed = 1) {
    this.#bundle = bundle;
    this.random = new SeededRandom(seed);
  }

  async rounds(count: number): Promise<void> {
    for (let left = count * ROUND; left > 0; left -= ROUND) {
      this.clock.pass(Math.min(left, ROUND));
      await settle();
    }
  }

  /** Advances time until the promise settles. */
  async finish<T>(promise: Promise<T>): Promise<T> {
    const settled = promise.then(() => true);
    while (!(await Promise.race([settled, settle(false)]))) this.clock.pass(STEP);
    return promise;
  }

  /** Starts a member without advancing time. */
  async launch(name: string, { bundle = this.#bundle, skew = 0, ...options }: JoinOptions = {}): Promise<Gossip> {
    const owner = new VirtualProcess();
    owner.skew = skew;
    const member = await this.#load(bundle, owner).join({ name, secret: SECRET, seeds: SEEDS, ...options });
    this.#processes.set(member, owner);
    return member;
  }

  join(name: string, options: JoinOptions = {}): Promise<Gossip> {
    return this.finish(this.launch(name, options));
  }

  /** Starts one member, then all others at once, and lets five rounds pass. */
  async group(size: number, options: JoinOptions = {}): Promise<[Gossip, Gossip, Gossip, ...Gossip[]]> {
    const first = await this.join('n0', options);
    const joins = Array.from({ length: size - 1 }, (_, index) => this.launch(`n${index + 1}`, options));
    const others = await this.finish(Promise.all(joins));
    await this.rounds(5);
    return [first, ...others] as [Gossip, Gossip, Gossip];
  }

  crash(member: Gossip): void {
    this.#processes.get(member)!.hasCrashed = true;
    this.#sockets.delete(member.address);
  }

  /** The member's timers and incoming datagrams wait, as they do for a suspended process. */
  pause(member: Gossip, rounds: number): void {
    this.#processes.get(member)!.pausedUntil = this.clock.now() + rounds * ROUND;
  }

  /** Like a pause, but the member's monotonic clock stops, as on a laptop. Use it again only after it has woken. */
  sleep(member: Gossip, rounds: number): void {
    this.pause(member, rounds);
    this.#processes.get(member)!.slept += rounds * ROUND;
  }

  setSkew(member: Gossip, skew: number): void {
    this.#processes.get(member)!.skew = skew;
  }

  async isolate({ address }: Gossip, rounds: number): Promise<void> {
    this.drop = (from, to) => from === address || to === address;
    await this.rounds(rounds);
    this.drop = () => false;
  }

  /** A transport for a member of the workshop's `cluster`. */
  transport(port: number): Transport {
    const socket = this.#createSocket(new VirtualProcess());
    socket.bind({ address: LOOPBACK, port });
    return {
      address: `${LOOPBACK}:${port}`,
      send: (to, datagram) => socket.send(datagram, parseAddress(to)?.port ?? 0, LOOPBACK),
      listen: (listener) =>
        socket.on('message', (datagram, from) => listener(`${from.address}:${from.port}`, datagram)),
      close: async () => socket.close(),
    };
  }

  #load(bundle: string, owner: VirtualProcess): Library {
    const lookup = async (name: string): Promise<object[]> => {
      this.onSystemCall('lookup');
      const addresses = [(await this.dns.get(name)) ?? []].flat();
      if (addresses.length === 0) throw new Error(`ENOTFOUND ${name}`);
      return addresses.map((address) => ({ address, family: 4 }));
    };
    const networkInterfaces = (): object => {
      this.onSystemCall('networkInterfaces');
      return INTERFACES;
    };
    const sleep = (delay: number): Promise<void> => new Promise((resolve) => this.#after(owner, delay, resolve));
    const modules = {
      'node:dgram': { createSocket: ({ signal }: { signal: AbortSignal }) => this.#createSocket(owner, signal) },
      'node:dns/promises': { lookup },
      'node:os': { networkInterfaces },
      'node:timers/promises': { setTimeout: sleep },
    };
    return loadLibrary(bundle, modules, {
      setTimeout: (callback: () => void, delay: number) => this.#after(owner, Math.max(1, delay), callback),
      clearTimeout: (cancel?: () => void) => cancel?.(),
      setImmediate: (callback: () => void) => this.#after(owner, 1, callback),
      queueMicrotask: (callback: () => void) => this.#after(owner, 0, callback),
      Date: { now: () => EPOCH + Math.floor(this.clock.now()) + owner.skew },
      performance: { now: () => this.clock.now() - owner.slept },
      Math: Object.create(Math, { random: { value: () => this.random.next() } }),
      process: { emitWarning: (warning: string) => this.warnings.push(warning) },
    });
  }

  /** Returns a function that cancels the timer. */
  #after(owner: VirtualProcess, delay: number, callback: () => void): () => void {
    const run = (): void => {
      const pause = owner.pausedUntil - this.clock.now();
      if (pause > 0) cancel = this.clock.after(Math.ceil(pause), run);
      else if (!owner.hasCrashed) callback();
    };
    let cancel = this.clock.after(delay, run);
    return () => cancel();
  }

  #createSocket(owner: VirtualProcess, signal?: AbortSignal): VirtualSocket {
    const events = new EventEmitter();
    let own: Binding = { address: '', port: 0 };
    let key = '';
    const isOpen = (): boolean => this.#sockets.get(key)?.events === events;
    const close = (onClosed?: () => void): void => {
      if (isOpen()) this.#sockets.delete(key);
      if (onClosed !== undefined) queueMicrotask(onClosed);
    };
    const bind = (binding: Binding | number, host = LOOPBACK): EventEmitter => {
      this.onSystemCall('bind');
      const { address, port } = typeof binding === 'number' ? { address: host, port: binding } : binding;
      own = { address: address === '0.0.0.0' ? LOOPBACK : address, port: port || this.#nextPort++ };
      key = formatAddress({ host: own.address, port: own.port });
      if (!this.#sockets.has(key)) this.#sockets.set(key, { events, owner });
      const inUse = Object.assign(new Error('EADDRINUSE'), { code: 'EADDRINUSE' });
      queueMicrotask(() => (isOpen() ? events.emit('listening') : events.emit('error', inUse)));
      return events;
    };
    const send = (datagram: Uint8Array, port: number, host: string): void => {
      this.onSystemCall('send');
      if (!isOpen()) return;
      const [privateHost = host] = [...this.publicHosts].find(([, published]) => published === host) ?? [];
      const to = formatAddress({ host: privateHost, port });
      const source = { ...own, address: this.publicHosts.get(own.address) ?? own.address };
      this.datagrams++;
      this.bytes += datagram.length + IP_AND_UDP_HEADER_BYTES;
      this.largestDatagram = Math.max(this.largestDatagram, datagram.length);
      const receiver = this.#sockets.get(to);
      if (this.drop(key, to) || receiver === undefined || this.publicHosts.has(host)) return;
      this.#after(receiver.owner, this.latency, () => {
        if (this.#sockets.get(to) === receiver) receiver.events.emit('message', Buffer.from(datagram), source);
      });
    };
    signal?.addEventListener('abort', () => close());
    return Object.assign(events, { bind, send, close, address: () => own });
  }
}
