import type { NodeId } from '../../../gossip/types.ts';
import type { Fault } from '../notice.ts';
import type { Curve, Dot } from '../view-parts.ts';

/** Something that the whole room does. First everybody guesses. */
export interface Act {
  readonly question: string;
  /** One of them is right, whatever happens. */
  readonly answers: readonly [a: string, b: string, c: string];
  /** What it does to the network; `ids` are those of all members, in order. */
  readonly fault?: (ids: readonly NodeId[]) => Fault;
  /** Begins it. What this answers is asked again and again what is so now. */
  begin(cast: Cast): (scene: Scene) => Now;
}

/** Who was there when it began. */
export interface Cast {
  readonly dots: readonly Dot[];
  /** Those beyond the cut, seen from the wall. */
  readonly beyond: readonly NodeId[];
  /** The played member that has closed its lid; none where somebody has to close a real one. */
  readonly closed: NodeId | undefined;
}

/** What the wall knows at one moment. */
export interface Scene {
  /** So many milliseconds after it began. */
  readonly at: number;
  readonly dots: readonly Dot[];
  /** After how many seconds each has heard the rumor. */
  readonly heard: ReadonlyMap<NodeId, number>;
}

export interface Now {
  /** What is so, and what to look at. */
  readonly say: string;
  /** For so many seconds more. */
  readonly left?: number;
  /** Which of the answers is right, once that is known. */
  readonly right?: number | undefined;
  readonly curve?: Curve;
  /** Who has heard the rumor. */
  readonly knowing?: readonly NodeId[];
}
