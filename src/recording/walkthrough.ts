/** A few events of a small run, each with a caption and the nodes' cards. The deck and both editions present this. */
import type { NodeId } from '../gossip/types.ts';
import { describeCard, isChanged, type Card } from './cards/card.ts';

export interface Walkthrough {
  readonly nodes: number;
  readonly rows: readonly Row[];
}

/** One line of a walkthrough script: the trace event to show next, and its caption. */
export interface Cue {
  /** The event is from the run that shows the step's problem, which by default has the previous step's code. */
  readonly isProblem?: boolean | undefined;
  readonly round: number;
  /** A message type if there is a sender; `end` for the end of the round; otherwise a local event, such as `write`. */
  readonly event: string;
  /** How the ID of the timer starts. */
  readonly timer?: string | undefined;
  readonly from: NodeId | undefined;
  /** The recipient of a message, or the node where a local event happens. */
  readonly node: NodeId | undefined;
  readonly caption: string;
  /** The functions whose work this event shows. It is the picture for their gaps. */
  readonly gaps?: readonly string[] | undefined;
}

/** Everything that is not in the cue comes from the run. */
export interface Row extends Cue {
  readonly label: string;
  readonly lost: boolean;
  /** Every node's card after the event. Changes are those since the previous row. */
  readonly cards: readonly Card[];
}

/** The rows of the same run that lead up to a row, including it. */
export function rowsUpTo({ rows }: Walkthrough, index: number): Row[] {
  return rows.slice(0, index + 1).filter(({ isProblem }) => isProblem === rows[index]!.isProblem);
}

export function partOf({ isProblem }: Row): string {
  return isProblem === true ? 'The problem' : 'How it works';
}

/** The cards of one walkthrough all have this many rows, so that nothing moves. */
export function cardHeight({ rows }: Walkthrough): number {
  return Math.max(1, ...rows.flatMap(({ cards }) => cards.map(({ entries }) => entries.length)));
}

/** What a row shows, for plain mode and screen readers. It is empty if the caption says it all. */
export function describeRow({ from, node, label, lost, cards }: Row): string {
  const message = from === undefined ? [] : [`${label} from node ${from} to node ${node}${lost ? ', lost' : ''}`];
  const shown = cards.filter((card) => node === undefined || card.entries.some(isChanged));
  return [...message, ...shown.map(describeCard)].join('; ');
}
