/** The seeds' current IP addresses. A slow or failing name does not hold up the seeds that have one. */
import type { Endpoint } from '../../../src/datagram/endpoint.ts';
import { literalAddresses, LOOKUP_TIMEOUT, parseSeed, resolveHost } from './address.ts';
import { waitUntil, withTimeout } from './timers.ts';

/** How long to wait for the remaining names once some seed has an address, in milliseconds. */
const GRACE_PERIOD = 1_000;
/** How long `resolve` waits for an answer before it takes a lookup to be slow, in milliseconds. */
const SLOW_LOOKUP = 200;

/**
 * A lookup occupies a thread and cannot be canceled, and by default Node runs only two at a time. So the members of a
 * process take turns with one, and leave the other to the application. Only `hurry` borrows it.
 */
const running = new Set<Promise<void>>();
let lookupQueue: Promise<void> = Promise.resolve();

export class Seeds {
  /** Called when a lookup returns an address that the previous one did not. */
  onNewAddress: (endpoint: Endpoint) => void = () => {};
  readonly #seeds: readonly Endpoint[];
  readonly #answers = new Map<string, readonly string[]>();
  readonly #names: readonly string[];
  readonly #lookups = new Map<string, 'waiting' | 'running'>();
  /** The names whose first lookup has neither ended nor run for the grace period. */
  readonly #untried: Set<string>;
  /** How much longer a join may wait for them, in milliseconds. Each gets its own timeout, since they take turns. */
  #timeLeft: number;
  #mayBorrow = true;
  #isClosed = false;

  constructor(seeds: readonly string[]) {
    this.#seeds = seeds.map(parseSeed);
    this.#untried = new Set(this.#seeds.map(({ host }) => host).filter((host) => literalAddresses(host) === undefined));
    this.#names = [...this.#untried];
    this.#timeLeft = LOOKUP_TIMEOUT * this.#names.length;
  }

  get hasNames(): boolean {
    return this.#names.length > 0;
  }

  /** The names whose first lookup has not ended. */
  unanswered(): string[] {
    return this.#names.filter((name) => !this.#answers.has(name));
  }

  /** Drops the lookups that are waiting for their turn, which would keep the process running. */
  close(): void {
    this.#isClosed = true;
  }

  endpoints(): Endpoint[] {
    return this.#seeds.flatMap(({ host, port }) => {
      const ips = literalAddresses(host) ?? this.#answers.get(host) ?? [];
      return ips.map((ip) => ({ host: ip, port }));
    });
  }

  /** Looks up the names in the background. */
  refresh(): void {
    for (const name of this.#names) {
      if (this.#lookups.has(name)) continue;
      this.#lookups.set(name, 'waiting');
      lookupQueue = lookupQueue.then(async () => {
        while (running.size > 0) await Promise.race(running);
        this.#start(name);
      });
    }
  }

  /**
   * Like `refresh`, but waits a limited time for the answers. Late ones still take effect.
   *
   * @param needsOwnAddress the member takes its port from its own entry, which may come after a slow one
   */
  async resolve(needsOwnAddress = false): Promise<void> {
    this.refresh();
    const timeout = LOOKUP_TIMEOUT * this.#lookups.size;
    for (let waited = SLOW_LOOKUP; waited <= timeout && this.#lookups.size > 0; waited += SLOW_LOOKUP) {
      await waitUntil(() => this.#lookups.size === 0, SLOW_LOOKUP);
      const hasAddress = this.endpoints().length > 0;
      if (hasAddress && waited >= GRACE_PERIOD) return;
      if (!hasAddress || (needsOwnAddress && this.#answers.size > 0)) this.hurry(SLOW_LOOKUP);
    }
  }

  /**
   * Call this when a join has waited in vain. It lets one untried name overtake a slow lookup, on the second thread.
   * Returns true if the join should keep waiting for untried names.
   */
  hurry(waited: number): boolean {
    this.#timeLeft -= waited;
    const next = [...this.#untried].find((name) => this.#lookups.get(name) === 'waiting');
    if (next !== undefined && running.size === 1 && this.#mayBorrow) void this.#borrowThread(next);
    return this.#untried.size > 0 && this.#timeLeft > 0;
  }

  /** Two slow lookups hold up the application's own, so a member lets that happen only once. */
  async #borrowThread(name: string): Promise<void> {
    this.#start(name);
    const freed = Promise.race(running).then(() => true);
    this.#mayBorrow = (await withTimeout(freed, GRACE_PERIOD)) ?? false;
  }

  #start(name: string): void {
    if (this.#isClosed || this.#lookups.get(name) !== 'waiting') return;
    this.#lookups.set(name, 'running');
    const lookup: Promise<void> = this.#lookUp(name).finally(() => running.delete(lookup));
    running.add(lookup);
    if (this.#untried.has(name)) void withTimeout(lookup, GRACE_PERIOD).then(() => this.#untried.delete(name));
  }

  /** A name that fails to resolve keeps its last addresses. */
  async #lookUp(name: string): Promise<void> {
    const previous = this.#answers.get(name) ?? [];
    const ips = await resolveHost(name).catch(() => previous);
    this.#lookups.delete(name);
    this.#answers.set(name, ips);
    const added = ips.filter((ip) => !previous.includes(ip));
    for (const endpoint of this.endpoints()) {
      if (added.includes(endpoint.host)) this.onNewAddress(endpoint);
    }
  }
}
