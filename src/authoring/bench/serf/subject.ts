export const LOOPBACK = '127.0.0.1';
export const IP_AND_UDP_HEADER_BYTES = 28;

/** A cluster under measurement. Members are named by their index, and member 0 is the seed. */
export abstract class Subject {
  readonly size: number;
  datagrams = 0;
  bytes = 0;
  /** The member that can neither send nor receive. */
  isolated: number | undefined;
  /** For each member, the members that it does not consider dead, including itself. */
  readonly views: readonly Set<number>[];
  readonly deaths: { readonly observer: number; readonly member: number }[] = [];

  /** When each member learned of the latest write, starting with its writer. */
  readonly arrivals = new Map<number, number>();

  constructor(size: number) {
    this.size = size;
    this.views = Array.from({ length: size }, (_, member) => new Set([member]));
  }

  /** Starts the seed, and then all other members at once. */
  abstract start(): Promise<void>;
  /** Changes a key of the library, or a tag of Serf. */
  abstract write(member: number, value: string): Promise<void>;
  abstract crash(member: number): void;
  abstract stop(): Promise<void>;

  /** Counts a datagram, and returns whether to deliver it. */
  protected transmit(from: number, to: number, length: number): boolean {
    this.datagrams++;
    this.bytes += length + IP_AND_UDP_HEADER_BYTES;
    return from !== this.isolated && to !== this.isolated;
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
