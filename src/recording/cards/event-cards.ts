/** Reads one node's card after each of its events, for the keys and members that the event concerns. */
import type { NodeId, StoringNode } from '../../gossip/types.ts';
import { memberIn, memberKey } from '../../host/node/membership.ts';
import { isChanged, withChanges, type CardEntry, type CardField } from './card.ts';
import { readMember, readOwnState, type ReadableNode } from './read-card.ts';

/** Reading more after every event would delay the picture. */
const MAX_KEYS = 50;
const MAX_SHOWN_KEYS = 2;
const KEY_FIELDS: readonly CardField[] = ['update', 'heat'];

export class EventCards {
  readonly #fields: readonly CardField[];
  /** By key, with one key for each member. The empty key stands for the fields that are about neither. */
  #previous = new Map<string, readonly CardEntry[]>();
  /** The entries that have left their initial value. The learner's code may not use the others at all. */
  readonly #used = new Set<string>();

  constructor(fields: readonly CardField[]) {
    this.#fields = fields;
  }

  /** `known` has every key that the node was given or has sent, and `concerned` those of this event. */
  after(node: ReadableNode, known: Iterable<string>, concerned: readonly string[]): CardEntry[] {
    const keys = new Set([...concerned, ...known, ...keysHeldBy(node)].map(canonical));
    if (keys.size > MAX_KEYS) return [];
    const current = new Map(['', ...keys].map((key) => [key, this.#read(node, key)]));
    const empty = { id: node.id, read: () => undefined, beliefs: new Map<NodeId, never>() };
    const previous = this.#previous;
    this.#previous = current;
    const entriesOf = (key: string): CardEntry[] =>
      withChanges(previous.get(key) ?? this.#read(empty, key), current.get(key)!);

    const visible = [...keys].filter((key) => current.get(key)!.length > 0);
    const changed = visible.filter((key) => entriesOf(key).some(isChanged));
    const relevant = new Set([...changed, ...visible.filter((key) => concerned.map(canonical).includes(key))]);
    const shown = relevant.size === 0 && visible.length <= MAX_SHOWN_KEYS ? visible : [...relevant];
    for (const { name, isInitial } of [...current.values()].flat()) if (isInitial !== true) this.#used.add(name);
    return ['', ...shown.slice(0, MAX_SHOWN_KEYS)].flatMap(entriesOf).filter(({ name }) => this.#used.has(name));
  }

  #read(node: ReadableNode, key: string): CardEntry[] {
    const member = memberIn(key);
    if (member !== undefined) return readMember(node, this.#fields, member);
    const fields = this.#fields.filter((field) => KEY_FIELDS.includes(field) === (key !== ''));
    return readOwnState(node, fields, { keys: [key], values: [] });
  }
}

function canonical(key: string): string {
  const member = memberIn(key);
  return member === undefined ? key : memberKey(member);
}

function keysHeldBy(node: ReadableNode & Partial<Pick<StoringNode, 'readAll'>>): string[] {
  try {
    const members = [...(node.beliefs?.keys() ?? [])].map(memberKey);
    return [...(node.readAll?.() ?? []).map(({ key }) => String(key)), ...members];
  } catch {
    // The tests report a node that cannot be read.
    return [];
  }
}
