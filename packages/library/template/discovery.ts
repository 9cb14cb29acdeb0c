/**
 * Keeps looking for members. Step 08 stops at the first seed that replies, so groups that formed separately would
 * never meet. A ping is enough to connect them: its receiver syncs with any sender that it doesn't know.
 */
import type { NodeId } from '../../../src/gossip/types.ts';
import { formatAddress, type Endpoint } from '../../../src/datagram/endpoint.ts';
import { canReach, isLoopback } from './address.ts';
import type { Context } from './context.ts';
import { random } from './options.ts';
import type { Reaper } from './reaper.ts';
import { eagerPush, statusPing } from './records.ts';
import type { Seeds } from './seeds.ts';
import type { UdpSocket } from './socket.ts';

const RETRY_ROUNDS = 5;
/** How many members watch for the return of a seed while none is running. */
const SEED_WATCHERS = 2;
/** In half rounds. It is shorter than the search of a joining member. */
const HEARTBEAT_INTERVAL = 3;
/** A member that is one of the seeds may simply be the first to start, so it waits this long before it warns. */
const SILENT_ROUNDS = 30;

export class Discovery {
  readonly #context: Context;
  readonly #socket: UdpSocket;
  readonly #reaper: Reaper;
  readonly #seeds: Seeds;
  #hasMetPeer = false;
  #round = 0;
  #halfRounds = 0;

  constructor(context: Context, socket: UdpSocket, reaper: Reaper, seeds: Seeds) {
    this.#context = context;
    this.#socket = socket;
    this.#reaper = reaper;
    this.#seeds = seeds;
    seeds.onNewAddress = (endpoint) => this.#greet(endpoint);
  }

  stop(): void {
    this.#seeds.onNewAddress = () => {};
  }

  resolveSeeds(): Promise<void> {
    return this.#seeds.resolve();
  }

  hurrySeeds(waited: number): boolean {
    return this.#seeds.hurry(waited);
  }

  /** The addresses of the seeds, apart from this member's own. */
  seeds(): string[] {
    const reachable = this.#seeds
      .endpoints()
      .filter(({ host }) => canReach(this.#socket.host, host))
      .map(formatAddress);
    return [...new Set(reachable)].filter((address) => !this.#socket.isOwnAddress(address));
  }

  /** Warns if this member and its seeds cannot find each other. Call this once it has tried them. */
  checkSeeds(): void {
    const { config, transport } = this.#context;
    if (config.seeds.length === 0) return;
    const problem = this.#whyUnreachable() ?? this.#whyAlone();
    if (problem !== undefined) transport.warnOnce(problem);
  }

  #whyUnreachable(): string | undefined {
    const { host } = this.#socket;
    const endpoints = this.#seeds.endpoints();
    const [first] = endpoints;
    if (first === undefined) return `cannot resolve ${this.#context.config.seeds.join(', ')}; still trying`;
    const reachable = endpoints.filter((seed) => canReach(host, seed.host));
    if (reachable.length === 0) {
      const seed = formatAddress(first);
      return `cannot reach the seed ${seed} from ${host}: set host to an address of the same IP version`;
    }
    const [remote] = this.#unconnected(reachable.filter((seed) => !isLoopback(seed.host)).map(formatAddress));
    if (!isLoopback(host) || remote === undefined) return undefined;
    return `the seed ${remote} is not on loopback, but this member is: set host, for example to 0.0.0.0`;
  }

  /** False for a member that is meant to start alone: it has no seeds, or all of them are its own addresses. */
  hasOtherSeeds(): boolean {
    return this.seeds().some((address) => !this.#context.transport.isAlias(address));
  }

  #whyAlone(): string | undefined {
    const { config, membership, transport } = this.#context;
    const { port } = this.#socket;
    if (membership.peers().length > 0) return undefined;
    const [slow] = this.#seeds.unanswered();
    if (slow !== undefined) return `the DNS lookup of ${slow} is slow, so this member is alone and keeps looking`;
    if (!this.hasOtherSeeds()) return undefined;
    const isSeed = this.#isSeed() || this.seeds().some((address) => transport.isAlias(address));
    if (isSeed && this.#round < SILENT_ROUNDS) return undefined;
    const silence = `no reply from ${config.seeds.join(', ')}`;
    if (!isSeed && !config.port)
      return `${silence}, and no peer can find this member on the random port ${port}: set port`;
    return (
      `${silence}, so this member is alone and keeps looking. If others are running, ` +
      `none has tried its port ${port}: check the seeds' ports and addresses, and that UDP is open`
    );
  }

  #isSeed(): boolean {
    return this.#seeds.endpoints().some((seed) => this.#socket.isOwnAddress(formatAddress(seed)));
  }

  /**
   * Call twice per round. A seed that restarts while no other seed is running has nobody to ask, so the members with
   * the lowest IDs look it up and ping it often enough to find it before its `join` gives up.
   */
  watchSeeds(): void {
    const { node, membership, transport } = this.#context;
    const peers = membership.livePeers();
    if (peers.filter((peer) => peer < node.id).length >= SEED_WATCHERS) return;
    const seeds = this.seeds();
    if (this.#isSeed()) return;
    const running = peers.filter((peer) => transport.addressesOf(peer).some((address) => seeds.includes(address)));
    if (running.length === 0) {
      this.#seeds.refresh();
      for (const seed of seeds) this.#ping(seed);
    } else if (running.length === 1) {
      this.#sendHeartbeat(running[0]!, peers);
    }
  }

  /** The only seed may crash and restart before a probe notices, so one member keeps sending it an empty packet. */
  #sendHeartbeat(seed: NodeId, peers: readonly NodeId[]): void {
    const { node, outbox } = this.#context;
    const others = peers.filter((peer) => peer !== seed);
    if (others.some((peer) => peer < node.id) || ++this.#halfRounds % HEARTBEAT_INTERVAL !== 0) return;
    this.#seeds.refresh();
    // Without other peers, every probe goes to the seed anyway.
    if (others.length > 0) outbox.send(seed, eagerPush(seed, []));
  }

  /** Call once per round. Tries every seed at first, and later one seed and one lost member at a time. */
  tick(): void {
    this.#round++;
    if (this.#round === 1) {
      for (const seed of this.#unconnected(this.seeds())) this.#ping(seed);
    }
    if (this.#round % RETRY_ROUNDS !== 0) return;
    const seeds = this.#unconnected(this.seeds());
    if (seeds.length > 0) this.#ping(seeds[(this.#round / RETRY_ROUNDS) % seeds.length]!);
    const lost = this.#unconnected(this.#reaper.lostAddresses());
    // Skew the choice toward recent losses, which are the most likely to return.
    if (lost.length > 0) this.#ping(lost[Math.floor(random.next() ** 4 * lost.length)]!);
    if (this.#context.membership.peers().length > 0) this.#hasMetPeer = true;
    if (!this.#hasMetPeer) this.checkSeeds();
    this.#seeds.refresh();
  }

  #unconnected(addresses: readonly string[]): string[] {
    const { membership, transport } = this.#context;
    const connected = new Set(membership.livePeers().flatMap((peer) => transport.addressesOf(peer)));
    return addresses.filter((address) => !connected.has(address));
  }

  #ping(address: string): void {
    this.#context.outbox.send(address, statusPing(this.#context.node.id));
  }

  /** A replaced seed often keeps its host name but gets a new IP address. */
  #greet(endpoint: Endpoint): void {
    const address = formatAddress(endpoint);
    if (this.#unconnected(this.seeds()).includes(address)) this.#ping(address);
  }
}
