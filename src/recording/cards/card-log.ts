/** Keeps every change of every node's card, so that a run's key moments can show the nodes that they name. */
import type { Belief, GossipEvent, GossipNode, NodeId, Update } from '../../gossip/types.ts';
import { deathKey, memberIn, memberKey } from '../../host/node/membership.ts';
import type { StepMessage } from '../../host/node/notation.ts';
import { inOrder, type CardEntry, type CardField } from './card.ts';
import { readMember, readOwnState, showsMembers, type CardTopic } from './read-card.ts';

/** The subject of the entries that are not about a member. */
const OWN_STATE = -1;
/** The subject of a change that replaces the node, and with it all its entries. */
const CREATED = -2;
/** The numbers per change: the time, the node, the subject, and an index in `states`. */
const CHANGE_SIZE = 4;
/** A longer run has no cards from there on. */
const MAX_CHANGES = 200_000;

export interface CardHistory {
  /** In time order. */
  readonly changes: Int32Array;
  readonly states: readonly (readonly CardEntry[])[];
  /** By member, the index of the state that every other node starts with. */
  readonly initial: readonly number[];
  /** The simulated time from which nothing is known. */
  readonly until: number;
}

/** What a node's entries about a member were last read from. */
interface Seen {
  readonly update: Update | undefined;
  readonly version: number | undefined;
  readonly belief: Belief | undefined;
  readonly isHot: boolean;
}

export class CardLog {
  readonly #fields: readonly CardField[];
  /** Those that are about no member, and have something to show in this run. */
  readonly #ownFields: readonly CardField[];
  readonly #topic: CardTopic;
  /** By member, the key of the update about it. Empty if the cards show no members. */
  readonly #memberKeys: readonly string[];
  readonly #changes: number[] = [];
  readonly #states: (readonly CardEntry[])[] = [];
  readonly #indexes = new Map<string, number>();
  readonly #initial: number[] = [];
  readonly #ownStates: number[] = [];
  readonly #seen: (Seen | undefined)[][] = [];
  #until = Infinity;

  constructor(nodes: number, fields: readonly CardField[], topic: CardTopic) {
    this.#fields = fields;
    this.#ownFields = fields.filter((field) => !showsMembers([field]) && (field !== 'update' || topic.keys.length > 0));
    this.#topic = topic;
    const keyOf = fields.includes('member') ? memberKey : deathKey;
    this.#memberKeys = showsMembers(fields) ? Array.from({ length: nodes }, (_, member) => keyOf(member)) : [];
  }

  get history(): CardHistory {
    return {
      changes: Int32Array.from(this.#changes),
      states: this.#states,
      initial: this.#initial,
      until: this.#until,
    };
  }

  created(time: number, id: NodeId, node: GossipNode): void {
    this.#seen[id] = [];
    this.#ownStates[id] = -1;
    this.#add(time, id, CREATED, -1);
    for (const member of this.#memberKeys.keys()) {
      const state = member === id ? undefined : this.#initial[member];
      if (state !== undefined) continue;
      const index = this.#indexOf(readMember(node, this.#fields, member));
      if (member === id) this.#add(time, id, member, index);
      else this.#initial[member] = index;
    }
    this.note(time, id, node);
  }

  /** Call this after each event or write. */
  note(time: number, id: NodeId, node: GossipNode, event?: GossipEvent<StepMessage>): void {
    if (time >= this.#until) return;
    const state = this.#ownFields.length === 0 ? -1 : this.#indexOf(readOwnState(node, this.#ownFields, this.#topic));
    if (state !== this.#ownStates[id]) this.#add(time, id, OWN_STATE, state);
    this.#ownStates[id] = state;
    if (this.#memberKeys.length === 0) return;
    this.noteMembers(time, id, node, event?.type === 'message' ? event.message : undefined);
  }

  /** Reads the node's entries about the members that `about` lists or names, or else about all of them. */
  noteMembers(time: number, id: NodeId, node: GossipNode, about?: readonly NodeId[] | StepMessage): void {
    try {
      const members = about === undefined ? this.#memberKeys.keys() : 'type' in about ? membersIn(about) : about;
      if (time < this.#until) this.#readMembers(time, id, node, members);
    } catch {
      // The simulator reports a node that cannot be read.
      this.#until = time;
    }
  }

  #readMembers(time: number, id: NodeId, node: GossipNode, members: Iterable<NodeId>): void {
    const { beliefs } = node;
    const showsHeat = !this.#fields.includes('member');
    for (const member of members) {
      const memberKeyName = this.#memberKeys[member];
      if (memberKeyName === undefined) continue;
      const update = node.read(memberKeyName);
      const belief = beliefs?.get(member);
      const isHot = showsHeat && update !== undefined && node.isHot(memberKeyName);
      const seen = this.#seen[id]![member];
      const isSameUpdate = seen?.update === update && seen?.version === update?.version;
      if (isSameUpdate && seen?.belief === belief && (seen?.isHot ?? false) === isHot) continue;
      this.#seen[id]![member] = { update, version: update?.version, belief, isHot };
      this.#add(time, id, member, this.#indexOf(readMember(node, this.#fields, member)));
    }
  }

  #add(time: number, node: NodeId, subject: number, state: number): void {
    this.#changes.push(time, node, subject, state);
    if (this.#changes.length >= CHANGE_SIZE * MAX_CHANGES) this.#until = time;
  }

  #indexOf(entries: readonly CardEntry[]): number {
    const text = entries.map((entry) => entry.text).join('\n');
    if (!this.#indexes.has(text)) this.#indexes.set(text, this.#states.push(entries) - 1);
    return this.#indexes.get(text)!;
  }
}

/** In correct code, a message changes only what it names. Reading every member would double a run's time. */
function membersIn({ key, updates = [] }: StepMessage): NodeId[] {
  const keys = key === undefined ? updates.map((update) => update.key) : [key];
  return keys.flatMap((each) => memberIn(each) ?? []);
}

/** How often a node's entries about `member` changed within one millisecond. */
export function changesAt({ changes }: CardHistory, node: NodeId, member: NodeId, time: number): number {
  let count = 0;
  for (let at = 0; at < changes.length && changes[at]! <= time; at += CHANGE_SIZE) {
    if (changes[at] === time && changes[at + 1] === node && changes[at + 2] === member) count++;
  }
  return count;
}

/** A node's entries after everything that happened up to `time`, including those about `member`. */
export function entriesAt(history: CardHistory, node: NodeId, member: NodeId | undefined, time: number): CardEntry[] {
  const { changes, states, initial, until } = history;
  if (time >= until) return [];
  const found = new Map<number, number>();
  for (let at = 0; at < changes.length && changes[at]! <= time; at += CHANGE_SIZE) {
    if (changes[at + 1] !== node) continue;
    if (changes[at + 2] === CREATED) found.clear();
    else found.set(changes[at + 2]!, changes[at + 3]!);
  }
  const indexes = [found.get(OWN_STATE), member === undefined ? undefined : (found.get(member) ?? initial[member])];
  const entries = indexes.flatMap((index) => (index === undefined ? [] : states[index]!));
  // Code that keeps this state elsewhere never changes the field that the step gave it.
  const isUsed = ({ name }: CardEntry): boolean =>
    states.some((state) => state.some((entry) => entry.name === name && entry.isInitial !== true));
  return inOrder(entries.filter((entry) => entry.isInitial !== true || isUsed(entry)));
}
