import type { NodeId } from '../gossip/types.ts';
import { ROUND } from '../host/node/round.ts';
import type { TraceEvent } from '../host/node/trace.ts';
import type { Flight, Motion, NodeState } from './recording.ts';

/** Notes when, within one round, messages traveled and nodes changed. The state itself comes from the recorder. */
export class MotionLog {
  readonly motion: Motion;
  readonly #stateOf: (node: NodeId) => NodeState;
  readonly #states: NodeState[];
  /** The messages in flight, by link. */
  readonly #inFlight = new Map<number, Flight[]>();
  #at = 0;

  constructor(nodes: number, stateOf: (node: NodeId) => NodeState, previous?: MotionLog) {
    const start = previous ? previous.#states : Array<NodeState>(nodes).fill(stateOf(0));
    this.motion = { start, changes: [], flights: [] };
    this.#states = [...start];
    this.#stateOf = stateOf;
  }

  listen(event: TraceEvent): void {
    this.#at = event.at % ROUND;
    if ('message' in event) this.#track(event);
    if ('node' in event) this.#refresh(event.node);
    if (event.type === 'believes') this.#refresh(event.peer);
    if (event.type === 'delivered') this.#refresh(event.to);
  }

  /** Picks up the changes that no event named, so that the animation ends on the state in the frame. */
  close(): Motion {
    for (const node of this.#states.keys()) this.#refresh(node);
    return this.motion;
  }

  #refresh(node: NodeId): void {
    const before = this.#states[node];
    const state = this.#stateOf(node);
    if (before === undefined || isSame(before, state)) return;
    this.#states[node] = state;
    this.motion.changes.push({ at: this.#at, node, state });
  }

  #track(event: Extract<TraceEvent, { message: unknown }>): void {
    const { from, to, message } = event;
    const link = from * this.#states.length + to;
    const waiting = this.#inFlight.get(link) ?? [];
    if (event.type === 'sent' || event.type === 'doubled') {
      const flight: Flight = { from, to, message, depart: this.#at, arrive: ROUND, outcome: 'under way' };
      this.motion.flights.push(flight);
      waiting.push(flight);
      this.#inFlight.set(link, waiting);
      return;
    }
    const index = waiting.findIndex((flight) => flight.message.type === message.type);
    if (index === -1) return;
    const flight = waiting.splice(index, 1)[0]!;
    flight.arrive = this.#at;
    if (event.type === 'lost') flight.outcome = 'lost';
    else if (event.news > 0) flight.outcome = 'news';
    else flight.outcome = message.updates === undefined ? 'taken' : 'known';
  }
}

function isSame(a: NodeState, b: NodeState): boolean {
  return a.cell === b.cell && a.seenAs === b.seenAs && a.hasDoubts === b.hasDoubts && a.wasPicked === b.wasPicked;
}
