/** Reads a card from a real node. An entry is left out unless the node has its field, in the step's shape. */
import type { Belief, GossipNode, NodeId, Update } from '../../gossip/types.ts';
import { deathKey, memberKey, memberUpdate, versionOf } from '../../host/node/membership.ts';
import { beliefText, DEFAULT_KEY, keyText, membershipParts, updateText } from '../../host/node/notation.ts';
import { unwrap } from '../../host/node/wrapped.ts';
import { brief } from '../../platform/text/brief.ts';
import { DISTINCT_VALUE_SHAPES, type Role } from '../views/roles.ts';
import { inOrder, type CardEntry, type CardField } from './card.ts';

export type ReadableNode = Pick<GossipNode, 'read'> & Partial<Pick<GossipNode, 'id' | 'isHot' | 'beliefs'>>;

/** What a picture is about. */
export interface CardTopic {
  readonly keys: readonly string[];
  /** The values that were written, whose order gives them their colors. */
  readonly values: readonly string[];
}

const MAX_NAMED_PEERS = 9;
const MAX_FIELD_LENGTH = 30;
const BELIEF_ROLES: Readonly<Record<string, Role>> = { suspect: 'suspect', dead: 'aware' };

export function readCard(
  node: ReadableNode,
  fields: readonly CardField[],
  topic: CardTopic,
  members: readonly NodeId[],
): CardEntry[] {
  return inOrder([...readOwnState(node, fields, topic), ...members.flatMap((each) => readMember(node, fields, each))]);
}

/** The entries that are not about a member. */
export function readOwnState(node: ReadableNode, fields: readonly CardField[], topic: CardTopic): CardEntry[] {
  return fields.flatMap((field) =>
    orNothing(() => {
      if (typeof field !== 'string') return fieldEntries(node, field.field);
      if (field === 'update') return topic.keys.map((key) => updateEntry(node, key, topic));
      if (field === 'heat') return topic.keys.flatMap((key) => heatEntries(node, key, topic));
      return field === 'probe' ? probeEntries(node) : [];
    }),
  );
}

export function readMember(node: ReadableNode, fields: readonly CardField[], member: NodeId): CardEntry[] {
  return orNothing(() => {
    if (fields.includes('member')) return memberEntries(node, member);
    return fields.includes('belief') ? beliefEntries(node, member) : [];
  });
}

export function showsMembers(fields: readonly CardField[]): boolean {
  return fields.includes('member') || fields.includes('belief');
}

/** A written value has the role of its group, and a membership update has that of its state. "Alive" has none. */
export function roleOfUpdate({ key, value }: Pick<Update, 'key' | 'value'>, topic: CardTopic): Role | undefined {
  if (!topic.keys.includes(key)) return BELIEF_ROLES[value];
  return Math.max(0, topic.values.indexOf(value)) % DISTINCT_VALUE_SHAPES;
}

/** Wrong code can leave anything in a field. The tests report that; a card only shows less. */
function orNothing(read: () => CardEntry[]): CardEntry[] {
  try {
    return read();
  } catch {
    return [];
  }
}

function updateEntry(node: ReadableNode, key: string, topic: CardTopic): CardEntry {
  const name = `update ${key}`;
  const update = node.read(key);
  if (update === undefined)
    return { name, text: `no ${key === DEFAULT_KEY ? 'value' : `key ${keyText(key)}`}`, role: 'empty' };
  return { name, text: updateText(update), role: roleOfUpdate({ key, value: update.value }, topic) };
}

function heatEntries(node: ReadableNode, key: string, { keys }: CardTopic): CardEntry[] {
  if (node.read(key) === undefined || node.isHot === undefined) return [];
  const name = `heat ${key}`;
  const subject = keys.length > 1 ? `${keyText(key)}: ` : '';
  if (!node.isHot(key)) return [{ name, text: `${subject}cooled`, role: 'cooled' }];
  const hot: CardEntry = { name, text: `${subject}hot`, role: 'hot' };
  const rumors = fieldOf(node, 'hot')?.value;
  const rumor: unknown = Array.isArray(rumors) ? rumors.find((each) => each?.update?.key === key) : undefined;
  const count = dataIn(rumor, 'unnecessary');
  const k = dataIn(fieldOf(node, 'setup')?.value, 'k');
  if (typeof count !== 'number' || typeof k !== 'number') return [hot];
  return [hot, { name: `count ${key}`, text: `${subject}redundant: ${count} of ${k}`, isInitial: count === 0 }];
}

function probeEntries(node: ReadableNode): CardEntry[] {
  const entries: CardEntry[] = [];
  const turns = fieldOf(node, 'turns')?.value;
  // In a large cluster, the rest of a pass says nothing.
  if (Array.isArray(turns) && turns.length <= MAX_NAMED_PEERS) {
    entries.push({ name: 'turns', text: `turns: ${peersText(turns)}`, isInitial: turns.length === 0, isRoutine: true });
  }
  const probe = fieldOf(node, 'probe');
  const [target, seq] = ['target', 'seq'].map((name) => dataIn(probe?.value, name));
  if (typeof target === 'number' && typeof seq === 'number') {
    entries.push({ name: 'probe', text: `probing ${target}, seq ${seq}`, role: 'indirect', isRoutine: true });
  } else if (probe !== undefined && probe.value === undefined) {
    entries.push({ name: 'probe', text: 'no open probe', role: 'empty', isInitial: true, isRoutine: true });
  }
  return entries;
}

function beliefEntries(node: ReadableNode, member: NodeId): CardEntry[] {
  if (member === node.id || node.beliefs === undefined) return [];
  const belief = node.beliefs.get(member);
  const verdict = node.read(deathKey(member));
  const entry = beliefEntry(`member ${member}`, member, belief);
  if (verdict === undefined) return [entry];
  if (belief !== 'dead') return [entry, { name: `verdict ${member}`, text: `holds ${updateText(verdict)}` }];
  return [node.isHot?.(deathKey(member)) === true ? { ...entry, text: `${entry.text}, hot` } : entry];
}

/** Step 06 defines a member with no update on record as alive in incarnation 0. */
function memberEntries(node: ReadableNode, member: NodeId): CardEntry[] {
  const update = node.read(memberKey(member)) ?? memberUpdate(member, versionOf(0, 'alive'));
  const [state = updateText(update), incarnation] = membershipParts(update) ?? [];
  const role = BELIEF_ROLES[update.value];
  const entries: CardEntry[] = [{ name: `member ${member}`, text: state, role }];
  if (incarnation !== undefined) {
    entries.push({ name: `incarnation ${member}`, text: incarnation, role, isContinuation: true });
  }
  const belief = node.beliefs?.get(member);
  if (node.beliefs === undefined || (belief ?? 'alive') === update.value) return entries;
  if (member === node.id && belief === undefined) return entries;
  const mismatch = beliefEntry(`belief ${member}`, member, belief);
  return [...entries, { ...mismatch, text: `beliefs: ${mismatch.text}` }];
}

function beliefEntry(name: string, member: NodeId, belief: Belief | undefined): CardEntry {
  return { name, text: beliefText(member, belief ?? 'alive'), role: belief && BELIEF_ROLES[belief] };
}

function fieldEntries(node: ReadableNode, name: string): CardEntry[] {
  const field = fieldOf(node, name);
  if (field === undefined) return [];
  const { value } = field;
  const isPeers = Array.isArray(value) && value.every((each) => typeof each === 'number');
  return [{ name: `field ${name}`, text: `${name}: ${isPeers ? peersText(value) : brief(value, MAX_FIELD_LENGTH)}` }];
}

function peersText(peers: readonly unknown[]): string {
  if (peers.length > MAX_NAMED_PEERS) return `${peers.length} peers`;
  // Without the brackets, a single ID would look like a count.
  return brief(peers);
}

const LAYERS = new WeakMap<object, readonly object[]>();

/** A node, and the nodes of earlier steps inside it. */
function layersOf(node: object): readonly object[] {
  let layers = LAYERS.get(node);
  if (layers === undefined) {
    const found = new Set([node, unwrap(node)]);
    for (const layer of found) {
      const values = Object.keys(layer).map((name) => dataIn(layer, name));
      for (const value of values)
        if (typeof value === 'object' && value !== null && 'handle' in value) found.add(value);
    }
    LAYERS.set(node, (layers = [...found]));
  }
  return layers;
}

function fieldOf(node: object, name: string): { readonly value: unknown } | undefined {
  for (const layer of layersOf(node)) {
    const descriptor = Object.getOwnPropertyDescriptor(layer, name);
    if (descriptor !== undefined && 'value' in descriptor) return { value: descriptor.value };
  }
  return undefined;
}

/** A getter could change the node, so it is never called. */
function dataIn(owner: unknown, name: string): unknown {
  return typeof owner === 'object' && owner !== null ? Object.getOwnPropertyDescriptor(owner, name)?.value : undefined;
}
