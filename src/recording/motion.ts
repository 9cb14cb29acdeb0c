import type { Message, NodeId } from '../gossip/types.ts';
import { memberOfKey } from '../host/node/membership.ts';
import { ROUND } from '../host/node/round.ts';
import type { TraceEvent } from '../host/node/trace.ts';
import { probeOf } from './probes.ts';
import { BELIEF_CODES, WATCHED_KEY, type Flight, type Motion, type NodeState } from './recording.ts';

/**
 * - `full` keeps every message, for front ends that can inspect one.
 * - `outline` keeps only each message's type, and has limits.
 * - `live` is an outline of real processes, whose clocks and reports are not in step.
 */
export type MotionDetail = 'full' | 'outline' | 'live';

/** The limits of an outline. Beyond them, messages are only counted. */
const MAX_FLIGHTS_PER_ROUND = 5_000;
const MAX_FLIGHTS = 200_000;
/** A datagram on loopback is too fast to see, so a live message is stretched to this many milliseconds. */
const LIVE_LATENCY = 150;
/** A process reports a delivery together with its effects, so they have almost the same time. */
const SAME_INSTANT = 0.9;
const NO_NEWS: Flight['news'] = [];

export interface MotionSource {
  readonly nodes: number;
  readonly key: string;
  readonly detail: MotionDetail;
  /** Whether any delivery can change its receiver's state. */
  readonly countsPicks: boolean;
  stateOf(node: NodeId): NodeState;
  /** The index of the watched value in a message, or −1. */
  valueIn(message: Message): number;
}

type MessageEvent = Extract<TraceEvent, { message: unknown }>;

/** Notes when, within each round, messages traveled and nodes changed. The state itself comes from the recorder. */
export class MotionLog {
  /** The time of the latest event, in milliseconds since the start of its round. */
  at = 0;
  readonly #source: MotionSource;
  readonly #states: NodeState[];
  /** The messages in flight, by link. */
  readonly #inFlight = new Map<number, Flight[]>();
  /** Live messages whose receiver reported them before their sender did, by link. */
  readonly #reportedEarly = new Map<number, Flight[]>();
  #motion: Motion = { changes: [], flights: [], omitted: 0 };
  #roundStart = 0;
  #total = 0;
  /** Every message that can arrive is in `#inFlight`. */
  #isComplete: boolean;
  /** The message being handled, which is the cause of the events that follow. */
  #delivery: { readonly flight: Flight; readonly reportedAt: number } | undefined;

  constructor(source: MotionSource) {
    this.#source = source;
    this.#isComplete = source.detail !== 'live';
    this.#states = Array<NodeState>(source.nodes).fill(source.stateOf(0));
  }

  /** Starts a round. A message that is still in flight continues in it, with a negative departure time. */
  open(at: number): void {
    const isLive = this.#source.detail === 'live';
    const length = at - this.#roundStart;
    this.#roundStart = at;
    this.#motion = { changes: [], flights: [], omitted: 0 };
    this.#delivery = undefined;
    this.#reportedEarly.clear();
    if (isLive) this.#total = 0;
    for (const [link, waiting] of this.#inFlight) {
      // Real processes do not report losses, so a live message that has not arrived by now never will.
      if (waiting.length === 0 || isLive) {
        this.#inFlight.delete(link);
        continue;
      }
      const continued = waiting.map((flight) => ({ ...flight, depart: flight.depart - length }));
      const listed = continued.filter((flight) => this.#list(flight));
      this.#inFlight.set(link, listed);
    }
  }

  /** Call this before the recorder handles the event, and `listen` afterward. */
  advanceTo(event: TraceEvent): void {
    this.at = event.at - this.#roundStart;
    if (this.#delivery === undefined) return;
    const { flight, reportedAt } = this.#delivery;
    const actor = event.type === 'sent' ? event.from : (event as { node?: NodeId }).node;
    const isEffect = actor === flight.to && event.type !== 'timer' && this.at - reportedAt < SAME_INSTANT;
    if (isEffect) this.at = flight.arrive;
    else if (event.type !== 'lost' && event.type !== 'doubled') this.#delivery = undefined;
  }

  listen(event: TraceEvent): void {
    switch (event.type) {
      case 'round':
      case 'timer':
      case 'wrote':
        break;
      case 'sent':
      case 'doubled':
        this.#depart(event);
        break;
      case 'delivered':
      case 'lost':
        this.#arrive(event);
        break;
      case 'learned':
        this.#noteUpdate(event);
        if (event.update.key === this.#source.key) this.#refresh(event.node);
        break;
      case 'cooled':
        if (event.key === this.#source.key) this.#refresh(event.node);
        break;
      case 'believes':
        this.#noteNews(event.peer, BELIEF_CODES[event.belief]);
        this.#refresh(event.peer);
        break;
      default:
        this.#refresh(event.node);
    }
  }

  /** Picks up the changes that no event named, so that the animation ends on the state in the frame. */
  close(): Motion {
    for (const node of this.#states.keys()) this.#refresh(node);
    return this.#motion;
  }

  #refresh(node: NodeId): void {
    const before = this.#states[node];
    const state = this.#source.stateOf(node);
    if (before === undefined || isSame(before, state)) return;
    this.#states[node] = state;
    this.#motion.changes.push({ at: this.at, node, state });
  }

  #depart(event: MessageEvent): void {
    if (this.#reportedEarly.size > 0 && this.#take(this.#reportedEarly, event) !== undefined) return;
    this.#start(this.#inFlight, event);
  }

  #arrive(event: Extract<MessageEvent, { type: 'delivered' | 'lost' }>): void {
    const isLive = this.#source.detail === 'live';
    const flight = this.#take(this.#inFlight, event) ?? (isLive ? this.#start(this.#reportedEarly, event) : undefined);
    if (flight !== undefined) flight.arrive = isLive ? flight.depart + LIVE_LATENCY : this.at;
    if (event.type === 'lost') {
      if (flight !== undefined) Object.assign(flight, { outcome: 'lost', loss: event.reason });
      return;
    }
    if (flight !== undefined) {
      flight.outcome = event.news > 0 ? 'news' : event.message.updates === undefined ? 'taken' : 'known';
      this.#delivery = { flight, reportedAt: this.at };
    }
    if (this.#source.countsPicks) this.#refresh(event.to);
  }

  #start(waiting: Map<number, Flight[]>, event: MessageEvent): Flight | undefined {
    const { from, to, message } = event;
    const { key, news } = message as { key?: unknown; news?: unknown };
    const flight: Flight = {
      from,
      to,
      message: this.#source.detail === 'full' ? message : { type: message.type },
      value: this.#source.valueIn(message),
      probe: probeOf(from, to, message),
      depart: this.at,
      arrive: Math.max(ROUND, this.at),
      outcome: 'under way',
      loss: undefined,
      news: NO_NEWS,
      saysNews: message.type === 'feedback' && key === this.#source.key ? Boolean(news) : undefined,
    };
    if (!this.#list(flight)) return undefined;
    const link = this.#linkOf(event);
    const others = waiting.get(link);
    if (others === undefined) waiting.set(link, [flight]);
    else others.push(flight);
    return flight;
  }

  /** Removes and returns the oldest waiting message that matches the event. */
  #take(waiting: Map<number, Flight[]>, event: MessageEvent): Flight | undefined {
    const flights = waiting.get(this.#linkOf(event));
    if (flights === undefined) return undefined;
    // Usually, a link has one message in flight, and no limit or delayed report has hidden another.
    if (flights.length === 1 && this.#isComplete) return flights.pop();
    const probe = probeOf(event.from, event.to, event.message);
    const value = this.#source.valueIn(event.message);
    const matches = (flight: Flight): boolean =>
      flight.message.type === event.message.type &&
      flight.value === value &&
      flight.probe?.origin === probe?.origin &&
      flight.probe?.seq === probe?.seq;
    // The network decides on a loss as a message is sent, so that one is the newest.
    const isDropped = event.type === 'lost' && event.reason !== 'crash';
    const index = isDropped ? flights.findLastIndex(matches) : flights.findIndex(matches);
    return index === -1 ? undefined : flights.splice(index, 1)[0];
  }

  /** Adds a message to the round, unless a limit has been reached. */
  #list(flight: Flight): boolean {
    const isOverLimit = this.#motion.flights.length >= MAX_FLIGHTS_PER_ROUND || this.#total >= MAX_FLIGHTS;
    if (isOverLimit && this.#source.detail !== 'full') {
      this.#motion.omitted++;
      this.#isComplete = false;
      return false;
    }
    this.#total++;
    this.#motion.flights.push(flight);
    return true;
  }

  /** A refutation is news even to a node that never heard the suspicion, although it changes no belief there. */
  #noteUpdate({ update }: Extract<TraceEvent, { type: 'learned' }>): void {
    if (update.key === this.#source.key) return this.#noteNews(WATCHED_KEY, 0);
    const member = update.value === 'alive' && update.version > 1 ? memberOfKey(update.key) : undefined;
    if (member !== undefined) this.#noteNews(member, BELIEF_CODES.alive);
  }

  #noteNews(about: NodeId, belief: number): void {
    const flight = this.#delivery?.flight;
    if (flight === undefined || flight.news.some((each) => each.about === about && each.belief === belief)) return;
    if (flight.news === NO_NEWS) flight.news = [];
    flight.news.push({ about, belief });
  }

  #linkOf({ from, to }: MessageEvent): number {
    return from * this.#states.length + to;
  }
}

function isSame(a: NodeState, b: NodeState): boolean {
  return (
    a.cell === b.cell &&
    a.seenAs === b.seenAs &&
    a.deadThirds === b.deadThirds &&
    a.wasFalselyDead === b.wasFalselyDead &&
    a.wasPicked === b.wasPicked
  );
}
