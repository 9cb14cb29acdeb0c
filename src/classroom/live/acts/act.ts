import type { NodeId } from '../../../gossip/types.ts';
import type { NetworkFault } from '../notice.ts';
import type { Curve, Dot } from '../view-types.ts';

/** An act is a live demonstration with the whole class. Learners guess the outcome before it starts. */
export interface Act {
  readonly question: string;
  /** The answers must cover every possible outcome. */
  readonly answers: readonly [a: string, b: string, c: string];
  /** The network fault to inject. `ids` holds all member IDs in ascending order. */
  readonly fault?: (ids: readonly NodeId[]) => NetworkFault;
  /** Starts the demonstration. The returned function is polled for its current status. */
  begin(initial: InitialState): (snapshot: Snapshot) => ActStatus;
}

/** The members at the start of a demonstration. */
export interface InitialState {
  readonly dots: readonly Dot[];
  /** The members that the partition separates from the projector node. */
  readonly farSide: readonly NodeId[];
  /** The simulated member whose laptop was closed. Undefined if a volunteer has to close a real one. */
  readonly closed: NodeId | undefined;
}

/** What the projector node knows at one point in time. */
export interface Snapshot {
  /** Milliseconds since the demonstration started. */
  readonly at: number;
  readonly dots: readonly Dot[];
  /** How many seconds the rumor took to reach each member. */
  readonly heard: ReadonlyMap<NodeId, number>;
}

export interface ActStatus {
  /** The caption: what is happening, and what to watch for. */
  readonly say: string;
  /** Seconds left in the current phase. */
  readonly left?: number;
  /** The index of the correct answer, once it is known. */
  readonly right?: number | undefined;
  readonly curve?: Curve;
  /** The members that have heard the rumor. */
  readonly knowing?: readonly NodeId[];
}
