import type { NodeId } from '../../../src/gossip/types.ts';
import type { ActName } from './acts/acts.ts';
import type { Dot, Picture } from './view-types.ts';
import type { StepTotal } from './board/board.ts';

export interface PollView {
  /** Identifies the poll's slide. */
  readonly id: string;
  readonly number: number;
  readonly text: string;
  readonly answers: readonly string[];
  /** By answer: the devices' votes, and the raised hands. */
  readonly counts: readonly number[];
  readonly hands: readonly number[];
  readonly isOpen: boolean;
  /** How many members could vote. Only the current poll has this. */
  readonly eligible?: number;
  /** The index of the correct answer, once the projector has marked it. */
  readonly right?: number | undefined;
}

/** The ways to join. It is empty if the room is not open to other machines. */
export interface Invitation {
  /** What a learner types in watch mode, or in a browser. */
  readonly code?: string | undefined;
  /** The same as a command. */
  readonly join?: string | undefined;
  /** The address of the page that asks for the code. */
  readonly browser?: string | undefined;
  /** Links that need no code: for the QR code, and to the browser edition. */
  readonly phone?: string | undefined;
  readonly workshop?: string | undefined;
  /** Whether the room can serve the browser edition. */
  readonly hasEdition?: boolean;
  /** Whether another machine has connected, or else whether one could. */
  readonly reach?: 'reached' | 'waiting' | 'no network' | undefined;
}

/** The state of the projector view, which both the web page and the terminal render. */
export interface View extends Invitation {
  /** Changes with each new class, but not when the same class resumes. */
  readonly classId: number;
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
  readonly hasStarted: boolean;
  readonly picture: Picture;
  /** The names in the picture, which may include members that have since left. */
  readonly names: Readonly<Record<NodeId, string>>;
  /** Once the demonstration is over, the frame of its replay. Position 0 is the result of the poll. */
  readonly replay?: { readonly position: number; readonly length: number } | undefined;
  /** How many learners are working on each step. */
  readonly totals: readonly StepTotal[];
  /** For each learner who is coding, the last step that they have finished or passed over, in ascending order. */
  readonly positions: readonly number[];
  readonly poll?: PollView | undefined;
  /** The number of frames of each earlier demonstration's replay, by the ID of its poll. */
  readonly replays: Readonly<Partial<Record<string, number>>>;
  /** The demonstration whose replay a press backward would reopen. */
  readonly lastAct?: ActName | undefined;
  /** The selected dot, which keyboard commands apply to. */
  readonly chosen?: NodeId | undefined;
  /** What the selected member's own screen says, without their guess. */
  readonly part?: string | undefined;
  /** Says whether this is a rehearsal, and whether this machine is overloaded. */
  readonly note: string;
}

/** What the room answers the deck. */
export interface DeckAnswer {
  readonly view: View;
  /** False if the slide's state was ignored, because it belongs to another class, or another window leads. */
  readonly isLeading: boolean | undefined;
  /** The QR code for phones, as SVG. */
  readonly qr: string;
}
