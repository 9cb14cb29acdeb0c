/** The seeds' current IP addresses. Each name is looked up separately, so a slow or failing one delays no other. */
import { literalAddresses, LOOKUP_TIMEOUT, parseSeed, resolveHost, type Endpoint } from './address.ts';
import { withTimeout } from './timers.ts';

/** How long to wait for the remaining names once some seed has an address, in milliseconds. */
const GRACE_PERIOD = 1_000;

export class Seeds {
  /** Called when a lookup returns an address that the previous one did not. */
  onNewAddress: (endpoint: Endpoint) => void = () => {};
  readonly #seeds: readonly Endpoint[];
  readonly #answers = new Map<string, readonly string[]>();
  readonly #lookups = new Map<string, Promise<void>>();

  constructor(seeds: readonly string[]) {
    this.#seeds = seeds.map(parseSeed);
  }

  endpoints(): Endpoint[] {
    return this.#seeds.flatMap(({ host, port }) => {
      const ips = literalAddresses(host) ?? this.#answers.get(host) ?? [];
      return ips.map((ip) => ({ host: ip, port }));
    });
  }

  /** Looks up the names in the background. A lookup occupies a thread and cannot be canceled, so each name gets one. */
  refresh(): void {
    for (const { host } of this.#seeds) {
      if (literalAddresses(host) === undefined && !this.#lookups.has(host)) this.#lookups.set(host, this.#lookUp(host));
    }
  }

  /** Like `refresh`, but waits a limited time for the answers. Late ones still take effect. */
  async resolve(): Promise<void> {
    this.refresh();
    for (let waited = 0; waited < LOOKUP_TIMEOUT && this.#lookups.size > 0; waited += GRACE_PERIOD) {
      await withTimeout(Promise.all(this.#lookups.values()), GRACE_PERIOD);
      if (this.endpoints().length > 0) return;
    }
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
