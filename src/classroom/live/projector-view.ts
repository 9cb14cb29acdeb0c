import type { NodeId } from '../../gossip/types.ts';
import type { ActName } from './acts/acts.ts';
import type { Dot, Picture } from './view-types.ts';
import type { StepTotal } from './board/board.ts';

/** The state of the projector view, which both the web page and the terminal render. */
export interface View {
  /** All members except the projector node, sorted by ID so that a partition splits the ring into two arcs. */
  readonly dots: readonly Dot[];
  /** The caption: either the question, or what is happening and what to watch for. */
  readonly say: string;
  /** Seconds left in the current phase. */
  readonly left?: number | undefined;
  /** Briefly replaces the caption to explain why the last key press had no effect. */
  readonly hint?: string | undefined;
  /** The demonstration that is running or collecting guesses. */
  readonly act?: ActName | undefined;
  /** The question, once the demonstration has started and the caption no longer shows it. */
  readonly asked?: string | undefined;
  /** The three answers, and how many learners chose each before the start. */
  readonly guesses?: readonly (readonly [answer: string, count: number])[] | undefined;
  /** The index of the correct answer. */
  readonly right?: number | undefined;
  readonly picture: Picture;
  /** The names in the picture, which may include members that have since left. */
  readonly names: Readonly<Record<NodeId, string>>;
  /** Once the demonstration is over, the frame of its replay. Position 0 is the result of the poll. */
  readonly replay?: { readonly position: number; readonly length: number } | undefined;
  /** How many learners are working on each step. */
  readonly totals: readonly StepTotal[];
  /** The selected dot, which keyboard commands apply to. */
  readonly chosen?: NodeId | undefined;
  /** What the selected member's own screen says, without their guess. */
  readonly part?: string | undefined;
  /** Says whether this is a rehearsal, and whether this machine is overloaded. */
  readonly note: string;
  /** The join command, and the URL for phones. Both are absent if the room is not open to other machines. */
  readonly join?: string | undefined;
  readonly phone?: string | undefined;
  /** The browser edition's address, with the invitation. */
  readonly workshop?: string | undefined;
}
