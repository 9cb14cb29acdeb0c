import type { NodeId } from '../../gossip/types.ts';
import type { ActName } from './acts/acts.ts';
import type { Curve, Dot, Hop } from './view-parts.ts';
import type { StepTotal } from './board/board.ts';

/** What the wall shows. The page draws it, and the terminal tells it. */
export interface View {
  /** All members but the wall's own, in the order of their ids, so that a cut leaves two arcs. */
  readonly dots: readonly Dot[];
  /** One sentence: what is so and what to look for, or what to guess. */
  readonly say: string;
  /** That is so for so many seconds more. */
  readonly left?: number | undefined;
  /** What the last key still needs; it stands in the place of the sentence for a while. */
  readonly hint?: string | undefined;
  /** The act that is guessed, or has begun. */
  readonly act?: ActName | undefined;
  /** What was asked, once the act has begun and the sentence is another one. */
  readonly asked?: string | undefined;
  /** The three answers, and how many chose each before it began. */
  readonly guesses?: readonly (readonly [answer: string, count: number])[] | undefined;
  /** Which of them was right. */
  readonly right?: number | undefined;
  readonly curve?: Curve | undefined;
  /** Who has heard the rumor, while that is the act. */
  readonly knowing?: readonly NodeId[] | undefined;
  readonly hops?: readonly Hop[] | undefined;
  /** How many learners are working on each step. */
  readonly totals: readonly StepTotal[];
  /** The dot that the keys are about. */
  readonly chosen?: NodeId | undefined;
  /** Members below this id are cut off from the others. */
  readonly cut?: NodeId | undefined;
  /** What is special about this room: that it is only played, or that this machine is too busy for it. */
  readonly note: string;
  /** What to type to join, and the address for phones; none where nobody else can reach this machine. */
  readonly join?: string | undefined;
  readonly phone?: string | undefined;
  /** The browser edition's address, with the invitation. */
  readonly workshop?: string | undefined;
}
