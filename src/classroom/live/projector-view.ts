import type { NodeId } from '../../gossip/types.ts';
import type { ActName } from './acts/acts.ts';
import type { Dot, Picture } from './view-types.ts';
import type { StepTotal } from './board/board.ts';

export interface SlidePollView {
  readonly text: string;
  readonly counts: readonly number[];
}

/** The ways to join. It is empty if the room is not open to other machines. */
export interface Invitation {
  /** What a learner types in watch mode. */
  readonly code?: string | undefined;
  /** The same as a command. */
  readonly join?: string | undefined;
  /** The addresses for phones, and of the browser edition. */
  readonly phone?: string | undefined;
  readonly workshop?: string | undefined;
  /** Whether another machine has connected, or else whether one could. */
  readonly reach?: 'reached' | 'waiting' | 'no network' | undefined;
}

/** The state of the projector view, which both the web page and the terminal render. */
export interface View extends Invitation {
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
  /** For each learner who is coding, the last step that they have finished or passed over, in ascending order. */
  readonly positions: readonly number[];
  /** The question of the deck's current slide. */
  readonly poll?: SlidePollView | undefined;
  /** The demonstration whose replay a press backward would reopen. */
  readonly lastAct?: ActName | undefined;
  /** The selected dot, which keyboard commands apply to. */
  readonly chosen?: NodeId | undefined;
  /** What the selected member's own screen says, without their guess. */
  readonly part?: string | undefined;
  /** Says whether this is a rehearsal, and whether this machine is overloaded. */
  readonly note: string;
}

/** What the projector's page tells the deck that frames it. It is empty while the room is closed. */
export interface DeckState {
  readonly act?: ActName | undefined;
  /** The replay is at its last frame. */
  readonly isLast?: boolean;
  readonly hasClass?: boolean;
  /** The field for the words of the rumor is shown. */
  readonly takesWords?: boolean;
  readonly view?: View;
  /** The QR code for phones, as SVG. */
  readonly qr?: string;
}
