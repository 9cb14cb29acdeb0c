/** What a member reports about itself. */

export type DropReason = 'secret' | 'malformed' | 'unknownType' | 'misaddressed' | 'stale';

/** These only grow, and start at 0 with each `join`. */
export interface Counters {
  /** The size of the datagrams, without their IP and UDP headers. */
  bytesSent: number;
  bytesReceived: number;
  /** This member's probes that got no ack within a round, either directly or through a proxy. */
  probesFailed: number;
  /** The peers that this member began to suspect after its own probes. */
  suspicionsRaised: number;
  /** The times that this member was suspected or declared dead, and refuted it. */
  suspicionsRefuted: number;
  /** The times that this member saw another die. A graceful leave does not count. */
  deaths: number;
}

export interface Gauges {
  /** How many entries of `members()` are in each state. They include this member. */
  readonly membersAlive: number;
  readonly membersSuspect: number;
  readonly membersDead: number;
  readonly membersLeft: number;
  /** The application's updates that are still being pushed, and any that are queued for a peer. */
  readonly updatesWaiting: number;
  /** The largest difference between this member's clock and a live peer's, in milliseconds. */
  readonly clockDifference: number;
}

export interface Stats {
  readonly counters: Readonly<Counters>;
  /** Counters of the incoming datagrams that were dropped, in whole or in part. */
  readonly dropped: Readonly<Record<DropReason, number>>;
  readonly gauges: Gauges;
}

export class Tally {
  readonly counters: Counters = {
    bytesSent: 0,
    bytesReceived: 0,
    probesFailed: 0,
    suspicionsRaised: 0,
    suspicionsRefuted: 0,
    deaths: 0,
  };
  readonly dropped: Record<DropReason, number> = { secret: 0, malformed: 0, unknownType: 0, misaddressed: 0, stale: 0 };

  snapshot(gauges: Gauges): Stats {
    return { counters: { ...this.counters }, dropped: { ...this.dropped }, gauges };
  }
}
