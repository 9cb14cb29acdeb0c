/**
 * Keeps looking for members. Step 08 stops at the first seed that replies, so groups that formed separately would
 * never meet. A ping is enough to connect them: its receiver syncs with any sender that it doesn't know.
 */
import type { NodeId } from '../src/gossip/types.ts';
import { canReach, formatAddress, isLoopback, parseSeed, resolveSeeds, type Endpoint } from './address.ts';
import type { Context } from './context.ts';
import { random } from './options.ts';
import type { Reaper } from './reaper.ts';
import { eagerPush, statusPing } from './records.ts';
import type { UdpSocket } from './socket.ts';

const RETRY_ROUNDS = 5;
/** How many members watch for the return of a seed while none is running. */
const SEED_WATCHERS = 2;
/** In half rounds. It is shorter than the search of a joining member. */
const HEARTBEAT_INTERVAL = 3;

export class Discovery {
  readonly #context: Context;
  readonly #socket: UdpSocket;
  readonly #reaper: Reaper;
  #resolved: readonly Endpoint[];
  #isResolving = false;
  #round = 0;
  #halfRounds = 0;

  constructor(context: Context, socket: UdpSocket, reaper: Reaper, resolvedSeeds: readonly Endpoint[]) {
    this.#context = context;
    this.#socket = socket;
    this.#reaper = reaper;
    this.#resolved = resolvedSeeds;
  }

  /** The addresses of the seeds, apart from this member's own. */
  seeds(): string[] {
    const reachable = this.#resolved.filter(({ host }) => canReach(this.#socket.host, host)).map(formatAddress);
    return [...new Set(reachable)].filter((address) => !this.#socket.isOwnAddress(address));
  }

  /** Warns about seeds that this member can never reach. Call this once it has tried them. */
  checkSeeds(): void {
    const { config, transport } = this.#context;
    const { host } = this.#socket;
    const [first] = this.#resolved;
    if (first === undefined) {
      if (config.seeds.length > 0) transport.warnOnce(`cannot resolve ${config.seeds.join(', ')}; still trying`);
    } else if (!this.#resolved.some((seed) => canReach(host, seed.host))) {
      const seed = formatAddress(first);
      transport.warnOnce(`cannot reach the seed ${seed} from ${host}: set host to an address of the same IP version`);
    } else if (isLoopback(host)) {
      const remote = this.#resolved.filter((seed) => canReach(host, seed.host) && !isLoopback(seed.host));
      const [seed] = this.#unconnected(remote.map(formatAddress));
      if (seed === undefined) return;
      transport.warnOnce(`the seed ${seed} is not on loopback, but this member is: set host, for example to 0.0.0.0`);
    }
  }

  /**
   * Call twice per round. A seed that restarts while no other seed is running has nobody to ask, so the members with
   * the lowest IDs ping it often enough to find it before its `join` gives up.
   */
  watchSeeds(): void {
    const { node, membership, transport } = this.#context;
    const peers = membership.livePeers();
    if (peers.filter((peer) => peer < node.id).length >= SEED_WATCHERS) return;
    const seeds = this.seeds();
    const isSeed = this.#resolved.some((seed) => this.#socket.isOwnAddress(formatAddress(seed)));
    if (isSeed) return;
    const running = peers.filter((peer) => transport.addressesOf(peer).some((address) => seeds.includes(address)));
    if (running.length === 0) {
      for (const seed of seeds) this.#ping(seed);
    } else if (running.length === 1) {
      this.#sendHeartbeat(running[0]!, peers);
    }
  }

  /** The only seed may crash and restart before a probe notices, so one member keeps sending it an empty packet. */
  #sendHeartbeat(seed: NodeId, peers: readonly NodeId[]): void {
    const { node, outbox } = this.#context;
    const others = peers.filter((peer) => peer !== seed);
    // Without other peers, every probe goes to the seed anyway.
    if (others.length === 0 || others.some((peer) => peer < node.id)) return;
    if (++this.#halfRounds % HEARTBEAT_INTERVAL === 0) outbox.send(seed, eagerPush(seed, []));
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
    void this.#resolveAgain();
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
  async #resolveAgain(): Promise<void> {
    if (this.#isResolving) return;
    this.#isResolving = true;
    const resolved = await resolveSeeds(this.#context.config.seeds.map(parseSeed));
    const isFirstResult = this.#resolved.length === 0 && resolved.length > 0;
    if (resolved.length > 0) this.#resolved = resolved;
    this.#isResolving = false;
    if (isFirstResult) this.checkSeeds();
  }
}
