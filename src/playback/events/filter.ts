/** Narrows a node's events to those that concern one field, message type or peer. */
import type { NodeEvent, NodeHistory } from '../../recording/events/history.ts';

export type Filter = `${'field' | 'message' | 'peer'} ${string}`;

/** How the recorder describes a message that was received or sent. */
const MESSAGE = /^(?:send )?(\S+) (?:from|to) (\d+)/;
/** How the course's messages, keys, timers and beliefs name the peer that they are about. */
const MENTION = /(?:\b(?:target|origin): |\b(?:member|dead)\/|'suspect |\bbeliefs\[)(\d+)/g;

const cache = new WeakMap<NodeEvent, ReadonlySet<Filter>>();

function filtersMatching(event: NodeEvent): ReadonlySet<Filter> {
  const cached = cache.get(event);
  if (cached !== undefined) return cached;
  const filters = new Set<Filter>();
  const details = event.details.filter(({ kind }) => kind !== 'printed');
  for (const { path } of details) {
    if (path !== undefined) filters.add(`field ${path.split('[')[0]}`);
  }
  for (const text of [event.title, ...details.map((detail) => detail.text)]) {
    const message = MESSAGE.exec(text);
    if (message !== null) filters.add(`message ${message[1]}`).add(`peer ${message[2]}`);
    for (const [, peer] of text.matchAll(MENTION)) filters.add(`peer ${peer}`);
  }
  cache.set(event, filters);
  return filters;
}

/** Every filter that leaves at least one event. */
export function filtersOf({ node, events }: NodeHistory): Filter[] {
  const filters = new Set(events.flatMap((event) => [...filtersMatching(event)]));
  filters.delete(`peer ${node}`);
  return [...filters].sort(new Intl.Collator('en', { numeric: true }).compare);
}

/** A field also matches changes to its parts, and the replacement of an object that contains it. */
export function matchingIndexes({ events }: NodeHistory, filter: Filter | undefined): number[] {
  if (filter === undefined) return [...events.keys()];
  const matches = (each: Filter): boolean => `${each}.`.startsWith(`${filter}.`) || filter.startsWith(`${each}.`);
  return [...events.keys()].filter((index) => [...filtersMatching(events[index]!)].some(matches));
}

/** The filters that contain the typed text, starting with those that it names in full. */
export function searchFilters(history: NodeHistory, text: string): Filter[] {
  const wanted = text.trim().toLowerCase();
  const found = filtersOf(history).filter((filter) => filter.toLowerCase().includes(wanted));
  const exact = found.filter((filter) => filter.toLowerCase().endsWith(` ${wanted}`));
  return [...new Set([...exact, ...found])];
}
