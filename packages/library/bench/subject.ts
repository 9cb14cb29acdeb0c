import { closePort, freePort, LOOPBACK, openPort, type Port } from './ports.ts';
import type { Arrival } from './writes.ts';

export const IP_AND_UDP_HEADER_BYTES = 28;

/**
 * A cluster under measurement. Members are named by their index, and member 0 is the seed. Every datagram passes
 * through a relay, which counts it and can cut a member off.
 */
export abstract class Subject {
  readonly size: number;
  datagrams = 0;
  bytes = 0;
  /** The member that can neither send nor receive. */
  isolated: number | undefined;
  /** For each member, the members that it does not consider dead, including itself. */
  readonly views: readonly Set<number>[];
  readonly deaths: { readonly observer: number; readonly member: number }[] = [];
  readonly arrivals: Arrival[] = [];
  protected readonly relays: Port[] = [];
  /** The ports that the members themselves listen on. */
  protected readonly ports: number[] = [];

  constructor(size: number) {
    this.size = size;
    this.views = Array.from({ length: size }, (_, member) => new Set([member]));
  }

  /** Does whatever should not count as joining, including starting the seed. */
  async prepare(): Promise<void> {
    for (let member = 0; member < this.size; member++) {
      const relay = await openPort();
      this.relays.push(relay);
      this.ports.push(await freePort());
      relay.udp.on('message', (datagram, source) => this.#relay(datagram, source.port, member));
    }
  }

  /** All other members join through the seed at once. */
  abstract join(): Promise<void>;
  /** Changes the member's own key in the library, or its tag in Serf. */
  abstract write(member: number, value: string): Promise<void>;
  abstract crash(member: number): void;

  async stop(): Promise<void> {
    await Promise.all(this.relays.map(closePort));
  }

  protected relayAddress(member: number): string {
    return `${LOOPBACK}:${this.relays[member]!.number}`;
  }

  /** Forwards from the sender's relay, so that replies are relayed too. */
  #relay(datagram: Buffer, sourcePort: number, to: number): void {
    const from = this.ports.indexOf(sourcePort);
    if (from === -1) return;
    this.datagrams++;
    this.bytes += datagram.length + IP_AND_UDP_HEADER_BYTES;
    if (from === this.isolated || to === this.isolated) return;
    this.relays[from]!.udp.send(datagram, this.ports[to], LOOPBACK, () => {});
  }

  protected observeWrite(observer: number, writer: number): void {
    this.arrivals.push({ observer, writer, at: performance.now() });
  }

  protected observe(observer: number, member: number, isDead: boolean): void {
    if (isDead) {
      this.views[observer]!.delete(member);
      this.deaths.push({ observer, member });
    } else {
      this.views[observer]!.add(member);
    }
  }
}
