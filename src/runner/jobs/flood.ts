import type { NodeId } from '../../gossip/types.ts';
import { hasSteadyWrites, type Scenario } from '../../sim/scenario.ts';
import { STEADY_KEYS } from '../../sim/steady-writes.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import type { Failure } from '../../host/failure/failure.ts';
import { describeLimit } from '../../host/failure/describe.ts';

/** So many messages between two nodes that talk in a round are no gossip any more. */
const MOST_PER_PEER = 300;
/** In a small group, so many more pushes than usual may happen to arrive in one round. */
const BY_CHANCE = 50;

/** Messages that cause messages without end. A picture of them would fill the memory before it is seen. */
export class FloodError extends Error {
  override readonly name = 'FloodError';
  readonly failure: Failure;

  constructor(limit: number) {
    const failure: Failure = { kind: 'too-many-messages', limit };
    super(`${describeLimit(failure)}; nodes are probably replying to each other in an infinite loop`);
    this.failure = failure;
  }
}

/** Throws a {@link FloodError} when a round takes more messages than any protocol here. */
export class Flood {
  /** The members that there has been a rumor about. */
  readonly accused = new Set<NodeId>();
  readonly #most: number;
  readonly #pushes: number;
  #round = 0;
  #sent = 0;

  constructor(scenario: Scenario) {
    const { nodes, fanout, proxies, writes } = scenario;
    // A push is answered once for each key in it.
    const answers = Math.max(0, writes.length - 1) + (hasSteadyWrites(scenario) ? STEADY_KEYS.length : 0);
    this.#pushes = nodes * Math.min(fanout, nodes - 1);
    const pairs = nodes * Math.min(fanout + proxies, nodes - 1);
    // More pushes may arrive in a round than are sent in it: some twice, and late ones together.
    const arriving = Math.max(pairs, 3 * this.#pushes + BY_CHANCE);
    this.#most = MOST_PER_PEER * pairs + answers * arriving;
  }

  readonly listen = (event: TraceEvent): void => {
    const { type, round } = event;
    if (type === 'believes') this.accused.add(event.peer);
    if (round !== this.#round) {
      this.#round = round;
      this.#sent = 0;
    }
    if (type !== 'sent' || ++this.#sent <= this.#most) return;
    // A rumor about a member is answered like any key, and a push may arrive twice.
    const most = Math.max(this.#most, 2 * this.#pushes * (this.accused.size + 1));
    if (this.#sent > most) throw new FloodError(most);
  };
}
