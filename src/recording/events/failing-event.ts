/** The event that a test's failure is about, as a close-up shows it in either edition. */
import { deliveriesText, partsText } from '../../host/node/notation.ts';
import { isChanged, withPast, type Card } from '../cards/card.ts';
import type { RowEvent, Walkthrough } from '../walkthrough.ts';
import type { Detail, MessageEnd, NodeEvent, NodeHistory } from './history.ts';

/** More kinds of messages would hide the rest. */
const MAX_OUTPUTS = 3;
const MAX_EARLIER = 4;

export interface FailingEvent extends Pick<NodeEvent, 'title' | 'received' | 'details'> {
  /** `your node 0`, or for a call of one function, `your code`. */
  readonly owner: string;
  readonly card: Card;
  /** The node's last few events before this one. */
  readonly earlier?: readonly Pick<NodeEvent, 'title' | 'received' | 'details'>[];
}

/** Something that went into the node or came out of it. A `note` is any other fact. */
export interface Exchange {
  readonly kind: 'input' | 'output' | 'problem' | 'note';
  readonly text: string;
}

/** Undefined if the failure is about no single event. */
export function failingEventIn(history: NodeHistory, index = history.focus ?? -1): FailingEvent | undefined {
  const { node, events, isCall, isSummary } = history;
  const { title, received, details, card = [] } = events.at(index)!;
  // The first event is the node's creation.
  const earlier = events.slice(1, index).slice(-MAX_EARLIER);
  if (isSummary === true && !details.some(({ kind }) => kind === 'problem')) return undefined;
  return {
    owner: isCall === true ? 'your code' : `your node ${node}`,
    title,
    received,
    details,
    card: { node, entries: card },
    earlier: earlier.map((event) => ({ title: event.title, received: event.received, details: event.details })),
  };
}

/** With an empty card, a close-up would only repeat the failure's message. */
export function hasState(event: FailingEvent | undefined): event is FailingEvent {
  return event !== undefined && event.card.entries.length > 0;
}

/** The input comes first. */
export function exchangesIn({ title, received, details, card }: FailingEvent): Exchange[] {
  const input = received === undefined ? title : `${contentsOf(received)} from node ${received.peer}`;
  const problems = textsOf(details, 'problem');
  const outputs = outputsIn(details);
  // Where the card has nothing to show for the event, its other fields may.
  const changes = card.entries.some(isChanged) ? [] : textsOf(details, 'change').slice(0, 1);
  const notes = [...(problems.length + outputs.length === 0 ? ['sent nothing'] : []), ...changes];
  if (outputs.length > MAX_OUTPUTS) notes.unshift(`and ${outputs.splice(MAX_OUTPUTS - 1).length} more`);
  return [
    { kind: 'input', text: input },
    ...problems.map((text): Exchange => ({ kind: 'problem', text })),
    ...outputs.map((text): Exchange => ({ kind: 'output', text })),
    ...notes.map((text): Exchange => ({ kind: 'note', text })),
  ];
}

/** The event as a walkthrough draws it: the node's card between those of its peers, and an arrow for each message. */
export function asWalkthrough(event: FailingEvent, maxCards: number): Walkthrough | undefined {
  const own = event.card.node;
  const arrows = arrowsOf(event, own);
  const nodes = new Set([own, ...arrows.flatMap(endsOf)]);
  // Wrong code may send to anything.
  const isDrawable = (arrow: RowEvent): boolean => endsOf(arrow).every(Number.isInteger);
  if (nodes.size < 2 || nodes.size > maxCards || !arrows.every(isDrawable)) return undefined;
  const past: RowEvent[] = [];
  for (const each of event.earlier?.toReversed() ?? []) {
    const more = arrowsOf(each, own);
    const added = more.flatMap(endsOf);
    if (!more.every(isDrawable) || new Set([...nodes, ...added]).size > maxCards) break;
    for (const node of added) nodes.add(node);
    past.unshift(...more);
  }
  const peers = [...nodes].slice(1).map((node): Card => ({ node, entries: [] }));
  const cards = peers.toSpliced(Math.floor(peers.length / 2), 0, {
    ...event.card,
    entries: withPast(event.card.entries),
  });
  const rows = [past, arrows].map((events) => ({ round: 0, caption: '', events, cards }));
  return { nodes: cards.length, rows };
}

function endsOf({ from, node }: RowEvent): number[] {
  return from === undefined ? [node] : [from, node];
}

function arrowsOf(event: Pick<NodeEvent, 'title' | 'received' | 'details'>, own: number): RowEvent[] {
  const { title, received, details } = event;
  const arrow = (label: string, node: number, from?: number): RowEvent => {
    if (from === node) return arrow(`${label} to itself`, node);
    return { type: label, round: 0, label, shortLabel: label, node, from, isNamed: true };
  };
  const sent = details.flatMap((detail) => detail.sent ?? []);
  const others = details.filter(({ kind, sent }) => kind === 'problem' || (kind === 'effect' && sent === undefined));
  return [
    received === undefined ? arrow(title, own) : arrow(contentsOf(received), own, Number(received.peer)),
    ...sent.map((each) => arrow(contentsOf(each), Number(each.peer), own)),
    ...others.map(({ text }) => arrow(text, own)),
  ];
}

function outputsIn(details: readonly Detail[]): string[] {
  const messages = details.flatMap(({ sent = [] }) => sent).map((each) => ({ text: contentsOf(each), to: each.peer }));
  const others = details.filter(({ sent }) => sent === undefined);
  return [...deliveriesText(messages), ...textsOf(others, 'effect')];
}

function contentsOf({ type, fields }: MessageEnd): string {
  return partsText(type, fields);
}

function textsOf(details: readonly Detail[], wanted: Detail['kind']): string[] {
  return details.flatMap(({ kind, text }) => (kind === wanted ? text : []));
}
