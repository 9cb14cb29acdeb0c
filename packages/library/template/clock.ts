/**
 * The time that versions are stamped with. It is this member's wall clock, unless that is more than a minute from
 * most of its peers' clocks. Only local writes are affected: changing a received version would make replicas diverge.
 */
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Context } from './context.ts';
import type { ClockPacket } from './packets.ts';
import { waitUntil } from './timers.ts';

/** These three are in milliseconds. */
const TOLERANCE = 60_000;
const MAX_ROUND_TRIP = 10_000;
/** The wall clock has jumped if it moves this far against the monotonic one. */
const MIN_JUMP = 5_000;
/** How many peers have a vote, besides this member. */
const PANEL = 8;
/** A request travels with every so many probes, and so needs no datagram of its own. */
const PROBES_PER_REQUEST = 10;
/** A joining member asks this often for its first sample. A peer from an earlier release never answers. */
const FIRST_REQUESTS = 3;
/** A request or its answer may be lost, so the end of a join repeats it. */
const JOIN_ATTEMPTS = 4;
/** After a jump back, the earlier time carries on for this many rounds, while the peers are asked. */
const GRACE_ROUNDS = 2;

export class Clock {
  readonly #context: Omit<Context, 'clock'>;
  /** How far each peer's clock is ahead of this member's. The latest sample comes last. */
  readonly #samples = new Map<NodeId, number>();
  /** The peers that have been asked in this round. */
  readonly #asked = new Set<NodeId>();
  #correction = 0;
  #wallOffset = readWallOffset();
  #lastJump = -Infinity;
  #graceRounds = 0;
  #firstRequests = FIRST_REQUESTS;
  #probes = 0;

  constructor(context: Omit<Context, 'clock'>) {
    this.#context = context;
  }

  now(): number {
    this.#checkForJump();
    return Date.now() + this.#correction;
  }

  largestDifference(): number {
    const live = [...this.#samples].filter(([peer]) => this.#context.membership.isLive(peer));
    return live.reduce((largest, [, lead]) => Math.max(largest, Math.abs(lead)), 0);
  }

  /** Call once per round. */
  tick(): void {
    this.#asked.clear();
    this.#checkForJump();
    if (this.#graceRounds > 0 && --this.#graceRounds === 0) this.#correction = this.#vote() ?? 0;
    const isTie = this.#samples.size >= this.#panelSize() && this.#vote() === undefined;
    if (isTie && this.#correction === 0 && this.largestDifference() > TOLERANCE) {
      this.#context.transport.warnOnce("the members' clocks are more than a minute apart, and no majority agrees");
    }
  }

  heardFrom(peer: NodeId): void {
    if (this.#samples.size === 0 && this.#firstRequests-- > 0) this.#ask(peer);
  }

  probing(peer: NodeId): void {
    const lead = this.#samples.get(peer);
    const isWanted = lead === undefined ? this.#samples.size < PANEL : Math.abs(lead) > TOLERANCE;
    if (isWanted || ++this.#probes % PROBES_PER_REQUEST === 0) this.#ask(peer);
  }

  /** Ends a join. It waits up to a round for a peer's time, and if that is far off, to learn which clock is wrong. */
  async settle(): Promise<void> {
    const isSettled = (): boolean => {
      if (this.#samples.size >= this.#panelSize()) return true;
      return this.#samples.size > 0 && (this.largestDifference() <= TOLERANCE || this.#vote() !== undefined);
    };
    for (let attempt = 0; attempt < JOIN_ATTEMPTS && !isSettled(); attempt++) {
      this.#asked.clear();
      this.#askPanel();
      if (this.#asked.size === 0) return;
      await waitUntil(isSettled, this.#context.config.round / JOIN_ATTEMPTS);
    }
  }

  receive(from: NodeId, { asked, time }: ClockPacket): void {
    if (time === undefined) {
      // The answer has no correction, so that one member's mistake cannot spread.
      this.#context.outbox.send(from, { type: 'clock', asked, time: Date.now() });
      return;
    }
    this.#checkForJump();
    const roundTrip = performance.now() - asked;
    if (asked < this.#lastJump || roundTrip < 0 || roundTrip > MAX_ROUND_TRIP) return;
    this.#addSample(from, Math.round(time + roundTrip / 2 - Date.now()));
  }

  #addSample(from: NodeId, lead: number): void {
    const { membership } = this.#context;
    const isSurprise = Math.abs(lead - (this.#samples.get(from) ?? this.#correction)) > TOLERANCE;
    for (const peer of this.#samples.keys()) {
      if (peer === from || !membership.isLive(peer)) this.#samples.delete(peer);
    }
    this.#samples.set(from, lead);
    if (isSurprise) this.#askPanel();
    this.#decide();
  }

  /** Without a majority, the correction stays as it is. */
  #decide(): void {
    const { transport } = this.#context;
    const correction = this.#vote();
    if (correction === undefined) return;
    const isNew = Math.abs(correction - this.#correction) > TOLERANCE || this.#graceRounds > 0;
    this.#correction = correction;
    this.#graceRounds = 0;
    if (correction === 0 || !isNew) return;
    const distance = `${Math.round(Math.abs(correction) / 60_000)} min ${correction < 0 ? 'ahead of' : 'behind'}`;
    transport.warnOnce(`this member's clock is ${distance} most of its peers; it stamps its writes with their time`);
  }

  /** The correction that most clocks call for, counting this member's own. */
  #vote(): number | undefined {
    const leads = [0, ...[...this.#samples.values()].slice(-PANEL)].sort((a, b) => a - b);
    const voters = Math.max(leads.length, this.#panelSize() + 1);
    const isMajority = (matches: (lead: number) => boolean): boolean => leads.filter(matches).length > voters / 2;
    if (isMajority((lead) => Math.abs(lead) <= TOLERANCE)) return this.#samples.size === 0 ? undefined : 0;
    const isOutvoted = isMajority((lead) => lead > TOLERANCE) || isMajority((lead) => lead < -TOLERANCE);
    return isOutvoted ? leads[Math.floor(leads.length / 2)] : undefined;
  }

  #panelSize(): number {
    return Math.min(PANEL, this.#context.membership.livePeers().length);
  }

  /**
   * A jump back means that the clock was set. A jump ahead may just as well be a sleep, which stops only the monotonic
   * clock, so the wall clock stays in force until the peers outvote it.
   */
  #checkForJump(): void {
    const wallOffset = readWallOffset();
    const jump = Math.round(wallOffset - this.#wallOffset);
    this.#wallOffset = wallOffset;
    if (Math.abs(jump) < MIN_JUMP) return;
    if (jump < 0) {
      this.#correction = this.#panelSize() > 1 ? this.#correction - jump : 0;
      this.#graceRounds = GRACE_ROUNDS;
    } else if (Math.abs(this.#correction - jump) <= TOLERANCE) {
      // A slow clock has probably been set right.
      this.#correction = 0;
    }
    this.#lastJump = Math.floor(performance.now());
    this.#samples.clear();
    this.#asked.clear();
    this.#askPanel();
  }

  #askPanel(): void {
    for (const peer of this.#context.membership.randomLivePeers(PANEL)) {
      if (!this.#asked.has(peer)) this.#ask(peer);
    }
  }

  #ask(peer: NodeId): void {
    const { outbox } = this.#context;
    if (outbox.formatFor(peer) !== 'extended') return;
    this.#asked.add(peer);
    outbox.send(peer, { type: 'clock', asked: Math.floor(performance.now()) });
  }
}

/** How far the wall clock is ahead of the monotonic one. A pause between the two readings would look like a jump. */
function readWallOffset(): number {
  const before = performance.now();
  const offset = Date.now() - before;
  return performance.now() - before < MIN_JUMP / 2 ? offset : readWallOffset();
}
