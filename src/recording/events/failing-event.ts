/** The event that a test's failure is about, as a close-up shows it in either edition. */
import { deliveriesText, partsText } from '../../host/node/notation.ts';
import { isChanged, type Card } from '../cards/card.ts';
import type { Detail, MessageEnd, NodeEvent, NodeHistory } from './history.ts';

/** More kinds of messages would hide the rest. */
const MAX_OUTPUTS = 3;

export interface FailingEvent extends Pick<NodeEvent, 'title' | 'received' | 'details'> {
  /** `your node 0`, or for a call of one function, `your code`. */
  readonly owner: string;
  readonly card: Card;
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
  if (isSummary === true && !details.some(({ kind }) => kind === 'problem')) return undefined;
  return {
    owner: isCall === true ? 'your code' : `your node ${node}`,
    title,
    received,
    details,
    card: { node, entries: card },
  };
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
