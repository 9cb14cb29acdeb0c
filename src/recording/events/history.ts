/** What one node did, event by event, as plain data. Every front end presents this. */
import type { NodeId } from '../../gossip/types.ts';
import type { CardEntry } from '../cards/card.ts';
import { fieldsOf, type Field, type Value } from './value.ts';

/** One end of a message or timer. `node` is at the other end, where a link has the same `id`. */
export interface Link {
  readonly node: NodeId;
  readonly id: number;
}

/** A message in parts, for drawing. They are strings, because wrong code can put anything in them. */
export interface MessageEnd {
  readonly peer: string;
  readonly type: string;
  readonly fields: string;
}

/** One fact about an event. A `call` is a read or write of step 10's store. */
export interface Detail {
  readonly kind: 'change' | 'effect' | 'call' | 'printed' | 'problem' | 'none';
  readonly text: string;
  /** The field that changed. */
  readonly path?: string;
  /** The messages that this effect sends. */
  readonly sent?: readonly MessageEnd[] | undefined;
  /** What became of a message or timer. */
  fate?: string;
  /** The recipient of a message that was lost. */
  lostTo?: NodeId;
  /** Leads to the event that received the message, or in which the timer fired. */
  link?: Link;
}

export interface NodeEvent {
  readonly round: number;
  /** Milliseconds since the start of the round. */
  readonly offset: number;
  /** What came in, such as `ping from 3 {seq: 2, origin: 3}`. */
  readonly title: string;
  readonly received?: MessageEnd | undefined;
  /** Leads to the event that sent the message or set the timer. */
  readonly cause?: Link;
  readonly details: Detail[];
  /** The node's fields afterward. Events share the parts that did not change. */
  state: Value;
  /** The node's card afterward, for the keys and members that the event concerns. */
  card?: readonly CardEntry[];
  /** The lines that ran, by file, in the order they first did. Only the browser edition records them. */
  readonly lines: Record<string, number[]>;
}

export interface NodeHistory {
  readonly node: NodeId;
  /** Never empty. */
  readonly events: readonly NodeEvent[];
  /** What the history cannot show. */
  readonly notes: readonly string[];
  /** The index of the event that a test's failure is about. By default, it is the last one. */
  readonly focus?: number;
  /** The failure sums up many events, and none of them shows it. */
  readonly isSummary?: boolean;
  /** Its only event is the call of a function. */
  readonly isCall?: boolean;
}

/** A link, and which way it is being followed. */
export interface Jump extends Link {
  readonly to: 'sender' | 'receiver';
}

/** The index of the event at the other end of a link, or −1. */
export function indexOfJump({ events }: NodeHistory, { id, to }: Jump): number {
  return events.findIndex(({ cause, details }) =>
    to === 'receiver' ? cause?.id === id : details.some(({ link }) => link?.id === id),
  );
}

/** The first event of `round`, or the last one before it if the node had none then. */
export function indexOfRound({ events }: NodeHistory, round: number): number {
  const first = events.findIndex((event) => event.round === round);
  return first === -1 ? lastIndexBy(events, round) : first;
}

export function lastIndexBy(events: readonly NodeEvent[], round: number): number {
  return Math.max(
    0,
    events.findLastIndex((event) => event.round <= round),
  );
}

/** The nearest event in `direction` that changed a field, or the field at `path`. It is −1 if there is none. */
export function indexOfChange({ events }: NodeHistory, from: number, direction: 1 | -1, path?: string): number {
  const matches = ({ path: changed }: Detail): boolean =>
    changed !== undefined && (path === undefined || contains(path, changed) || contains(changed, path));
  for (let index = from + direction; index >= 0 && index < events.length; index += direction) {
    if (events[index]!.details.some(matches)) return index;
  }
  return -1;
}

/** The event that explains a run's failure in `round`: an error, or else the last change of a belief. */
export function indexOfFailure({ events }: NodeHistory, round: number): number {
  const last = lastIndexBy(events, round);
  if (events[last]!.details.some(({ kind }) => kind === 'problem')) return last;
  const change = events.findLastIndex(({ details }, index) => index <= last && details.some(changesBelief));
  return change === -1 ? last : change;
}

function changesBelief({ path }: Detail): boolean {
  return path?.includes('beliefs[') === true;
}

/** An event's problems and changes in one line, with the most telling first. It is empty if there are none. */
export function changeSummary({ details }: NodeEvent): string {
  const problems = details.filter(({ kind }) => kind === 'problem');
  const changes = details.filter(({ kind }) => kind === 'change');
  const ordered = new Set([...problems, ...changes.filter(changesBelief), ...changes]);
  return [...ordered].map(({ text }) => text).join('; ');
}

function contains(outer: string, inner: string): boolean {
  return inner === outer || inner.startsWith(`${outer}.`) || inner.startsWith(`${outer}[`);
}

export function fieldsAfter({ state }: NodeEvent): Field[] {
  return fieldsOf(state);
}

export function timeOf({ round, offset }: Pick<NodeEvent, 'round' | 'offset'>): string {
  return offset === 0 ? `round ${round}` : `round ${round} +${Math.round(offset)} ms`;
}

export function detailText({ text, fate }: Detail): string {
  return fate === undefined ? text : `${text} (${fate})`;
}
