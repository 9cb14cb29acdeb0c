/** The events of a small run, in captioned rows with the nodes' cards. The deck and both editions present this. */
import type { NodeId } from '../gossip/types.ts';
import { describeCard, isChanged, withChanges, type Card } from './cards/card.ts';
import type { Role } from './views/roles.ts';

/** A crowd reaches its fanout in this many flights' time. */
const CROWD_DURATION = 2;

export interface Walkthrough {
  readonly nodes: number;
  readonly rows: readonly Row[];
}

/** What one key press shows. */
export interface Row {
  /** It is from the run that shows the step's problem, which by default has the previous step's code. */
  readonly isProblem?: boolean | undefined;
  readonly round: number;
  readonly caption: string;
  /** The functions whose work this row shows. It is part of the example for their gaps. */
  readonly gaps?: readonly string[] | undefined;
  /** Set if the row jumps in time: ahead to its first event or to the end of its round, or to the start of a run. */
  readonly skipsTo?: 'event' | 'end' | 'start' | undefined;
  /** In time order: the events that the script names, those that change a card, and those that they answer. */
  readonly events: readonly RowEvent[];
  /** Every node's card afterward, with the changes that the events made. */
  readonly cards: readonly Card[];
  /** A whole cluster, instead of events and cards. */
  readonly crowd?: Crowd | undefined;
}

export interface RowEvent {
  /** A message type if there is a sender, and otherwise a local event, such as `timer`. */
  readonly type: string;
  readonly round: number;
  readonly from?: NodeId | undefined;
  /** The recipient of a message, or the node where a local event happens. */
  readonly node: NodeId;
  /** Empty if the message that the node then sends says enough. */
  readonly label: string;
  /** The label where the event is not what the caption is about. */
  readonly shortLabel: string;
  /** For a message that carries an update, the role of a card that holds it. This gives the message its color. */
  readonly role?: Role | undefined;
  readonly lost?: boolean | undefined;
  /** The script names it. */
  readonly isNamed?: boolean | undefined;
  /** The node's card before this event, if the event changes it. */
  readonly before?: Card | undefined;
}

/** Each node contacts the first `fanout` of its `peers`. */
export interface Crowd {
  readonly peers: readonly (readonly NodeId[])[];
  readonly fanout: number;
}

/** An instant of a row that is being played. */
export interface Frame {
  readonly cards: readonly Card[];
  /** The visible events that have begun, and how far each has come, from 0 to 1. */
  readonly events: readonly { readonly event: RowEvent; readonly progress: number }[];
}

export function visibleEvents({ events }: Row): RowEvent[] {
  return events.filter(({ label }) => label !== '');
}

/** Consecutive events of the same type and round play together. Returns each event's turn, counted from 0. */
function turnsOf({ events }: Row): number[] {
  let previous: RowEvent | undefined;
  let turn = -1;
  return events.map((event) => {
    if (event.label === '') return turn + 1;
    if (event.type !== previous?.type || event.round !== previous.round || event.from === previous.node) turn++;
    previous = event;
    return turn;
  });
}

/** How long the row plays, where a message flies for one unit of time. */
export function durationOf(row: Row): number {
  if (row.crowd !== undefined) return CROWD_DURATION;
  const last = row.events.findLastIndex(({ label }) => label !== '');
  return last === -1 ? 0 : turnsOf(row)[last]! + 1;
}

/** A card changes when its event ends. An event without a label takes no time. */
export function frameAt(row: Row, time = Infinity): Frame {
  const turns = turnsOf(row);
  const timed = row.events.map((event, index) => {
    const elapsed = time - turns[index]!;
    return { event, hasBegun: elapsed >= 0, progress: event.label === '' ? 1 : Math.min(1, elapsed) };
  });
  const cards = row.cards.map((card) => {
    const changes = timed.filter(({ event }) => event.before?.node === card.node);
    const pending = changes.find(({ hasBegun, progress }) => !hasBegun || progress < 1)?.event.before;
    if (pending === undefined) return card;
    return { ...pending, entries: withChanges(changes[0]!.event.before!.entries, pending.entries) };
  });
  return { cards, events: timed.filter(({ event, hasBegun }) => hasBegun && event.label !== '') };
}

/** A crowd grows or thins out from the fanout of the previous row. */
export function crowdAt(crowd: Crowd, previous: Row | undefined, time = Infinity): Crowd {
  const start = previous?.crowd?.fanout ?? 1;
  return { ...crowd, fanout: Math.round(start + (crowd.fanout - start) * Math.min(1, time / CROWD_DURATION)) };
}

/** What a step opens with: the rows that show its problem, or else the first one. */
export function openingOf({ nodes, rows }: Walkthrough): Walkthrough {
  const problem = rows.filter(({ isProblem }) => isProblem === true);
  return { nodes, rows: problem.length > 0 ? problem : rows.slice(0, 1) };
}

/** The rows that explain a gap. Its task shows the first one, so that caption defines the terms that the task uses. */
export function exampleOf(walkthrough: Walkthrough | undefined, gap: string | undefined): Walkthrough | undefined {
  const rows = walkthrough?.rows.filter(({ gaps }) => gap !== undefined && gaps?.includes(gap)) ?? [];
  // By itself, an example follows no other run.
  const own = rows.map((row) => (row.skipsTo === 'start' ? { ...row, skipsTo: undefined } : row));
  return own.length === 0 ? undefined : { ...walkthrough!, rows: own };
}

/** The rows of the same run that lead up to a row, including it. */
export function rowsUpTo({ rows }: Walkthrough, index: number): Row[] {
  return rows.slice(0, index + 1).filter(({ isProblem }) => isProblem === rows[index]!.isProblem);
}

export function partOf({ isProblem }: Row): string {
  return isProblem === true ? 'The problem' : 'How it works';
}

/** `round 3`, `rounds 2 to 3`, `skipping ahead: round 30`, or `the run starts over: round 1`. */
export function timeOf({ round, skipsTo, events }: Row): string {
  const first = events[0]?.round ?? round;
  const span = first < round ? `rounds ${first} to ${round}` : `round ${round}`;
  if (skipsTo === 'start') return `the run starts over: ${span}`;
  return skipsTo === undefined ? span : `skipping ahead: ${skipsTo === 'end' ? 'end of ' : ''}${span}`;
}

export function describeCrowd({ peers, fanout }: Crowd): string {
  const messages = peers.reduce((sum, own) => sum + Math.min(fanout, own.length), 0);
  return `${peers.length} nodes, ${fanout} per node: ${messages.toLocaleString('en-US')} messages a round`;
}

/** What a row shows, for plain mode and screen readers. It is empty if the caption says it all. */
export function describeRow(row: Row): string {
  if (row.crowd !== undefined) return describeCrowd(row.crowd);
  const events = visibleEvents(row).map(({ from, node, label, lost }) =>
    from === undefined
      ? `${label} at node ${node}`
      : `${label} from node ${from} to node ${node}${lost ? ', lost' : ''}`,
  );
  const isSummary = row.skipsTo !== undefined || !row.events.some(({ isNamed }) => isNamed);
  const cards = row.cards.filter((card) => card.entries.some((entry) => isSummary || isChanged(entry)));
  return [...(row.skipsTo === undefined ? [] : [timeOf(row)]), ...events, ...cards.map(describeCard)].join('; ');
}
