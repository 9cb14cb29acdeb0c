/**
 * How updates and messages are written in cards, captions, diagrams, events and failures. docs/node-api.md explains
 * the notation. Anything that is not well formed is written as a literal object, so that its shape shows.
 */
import type { Message, NodeId, Update } from '../../gossip/types.ts';
import { brief } from '../../platform/text/brief.ts';
import { incarnationOf, memberIn, memberKey, stateOf } from './membership.ts';
import { listText } from '../../platform/text/list.ts';

/** The key of most runs and tests. An update with this key is written without it. */
export const DEFAULT_KEY = 'rumor';

/** Identifies an update without its value. */
export type Version = Pick<Update, 'key' | 'version' | 'writer'>;

/** A message from any step, with every field that it may have. */
export interface StepMessage extends Message, Partial<Version> {
  readonly news?: boolean;
  readonly seq?: number;
  readonly origin?: NodeId;
  readonly target?: NodeId;
  readonly versions?: readonly Version[];
  readonly wanted?: readonly string[];
}

type Fields = Readonly<Record<string, unknown>>;
type Literal = (value: unknown) => string;

const MAX_QUOTED_LENGTH = 60;
/** A sentence or a legend has room for this many characters of a value. */
const MAX_NAMED_LENGTH = 14;
const MAX_LITERAL_LENGTH = 170;
const MAX_LISTED = 12;
const MAX_NAMED_NODES = 4;
const VERSION_FIELDS = ['key', 'version', 'writer'];
const PLAIN_KEY = /^[a-z_$][\w$/:.-]{0,60}$/i;
/** A terminal hides these, or we replace them before printing, so two different values could look alike. */
const CONFUSABLE = /[\p{C}\p{Z}…–—−‘’“”]/gu;

/** The parts of this notation that are hard to read across a line break. */
export const UNBREAKABLE = /\S v\d+ by \d+|\d is \w+ \(inc \d+, v\d+\)|\w \{\S|(?:\b[Nn]ode|\w:) (?:-?\d|true|false)/g;

/** `"a" v1 by 0`, `door="a" v1 by 0`, or `3 is suspect (inc 0, v2)`. */
export function updateText(update: unknown): string {
  if (update === undefined) return 'nothing';
  if (!isUpdate(update)) return longLiteral(update);
  const { key, value, version, writer } = update;
  const parts = membershipParts(update);
  if (parts !== undefined) return parts.join(' ');
  return `${key === DEFAULT_KEY ? '' : `${keyText(key)}=`}${quoted(value)} v${version} by ${writer}`;
}

/** A call of `write` in a test's story. Clients write data, and never membership. */
export function writeText(update: Update): string {
  const isMembership = isUpdate(update) && membershipParts(update) !== undefined;
  return `${isMembership ? 'your node was told that' : 'a client wrote'} ${updateText(update)}`;
}

/** For a label with little room, longest first: `"a" v1 by 0` and `"a" v1`. `value` comes from `valueText`. */
export function updateLabels(value: string, { version, writer }: Version): string[] {
  return [`${value} v${version} by ${writer}`, `${value} v${version}`];
}

/** For a sentence: `"a" v1 by 0 and "b" v1 by 2`, or `nothing`. */
export function updatesText(updates: readonly unknown[]): string {
  return listText(listed(updates, updateText)) || 'nothing';
}

/** `rumor v1 by 0`. */
export function versionText({ key, version, writer }: Version): string {
  return `${keyText(key)} v${version} by ${writer}`;
}

/** `node 3`, `nodes 9, 2 and 3`, or `12 nodes`. */
export function nodesText(nodes: readonly (NodeId | string)[]): string {
  if (nodes.length === 1) return `node ${nodes[0]}`;
  if (nodes.length > MAX_NAMED_NODES) return `${nodes.length} nodes`;
  return `nodes ${listText(nodes)}`;
}

export function beliefText(member: NodeId, state: string): string {
  return `${member} is ${state}`;
}

/** The state that a valid membership update gives its member, and from step 06 on, its incarnation and version. */
export function membershipParts({ key, value, version, writer }: Update): string[] | undefined {
  if (memberIn(key) !== writer) return undefined;
  if (key !== memberKey(writer)) return value === 'dead' && version === 1 ? [beliefText(writer, value)] : undefined;
  if (value !== stateOf(version)) return undefined;
  return [beliefText(writer, value), `(inc ${incarnationOf(version)}, v${version})`];
}

/** `push {"a" v1 by 0}` or `ping {seq: 2, origin: 0}`. */
export function messageText(message: unknown): string {
  const { type, contents } = messageParts(message);
  return partsText(type, contents);
}

export function partsText(type: string, contents: string): string {
  if (contents === '{updates: []}') return `an empty ${type}`;
  return contents === '' ? type : `${type} ${contents}`;
}

/** Equal messages are written once: `an empty push to nodes 9, 2 and 3`. */
export function deliveriesText(sent: readonly { readonly text: string; readonly to: string }[]): string[] {
  const receivers = new Map<string, string[]>();
  for (const { text, to } of sent) receivers.set(text, [...(receivers.get(text) ?? []), to]);
  return [...receivers].map(([text, peers]) => {
    const distinct = [...new Set(peers)];
    return `${text} to ${nodesText(distinct)}${distinct.length < peers.length ? ` (${peers.length} messages)` : ''}`;
  });
}

/** The same for an arrow in a diagram. A ping or ack that carries an update is written with only that. */
export function messageLabel(message: StepMessage): string {
  const isPiggyback = (message.type === 'ping' || message.type === 'ack') && message.updates !== undefined;
  return messageText(isPiggyback ? { type: message.type, updates: message.updates } : message);
}

/** For a message of which a run has recorded only the type, and the part that mattered. */
export function outlineText(type: string, part: string): string {
  return `${type} {${part}}`;
}

/** A message's type, and its other fields in braces. `literal` writes the values that have no notation. */
export function messageParts(message: unknown, literal: Literal = longLiteral): { type: string; contents: string } {
  const fields = dataFieldsOf(message);
  if (typeof fields?.['type'] !== 'string') return { type: 'message', contents: literal(message) };
  const { type, ...rest } = fields;
  const subject = Object.fromEntries(VERSION_FIELDS.map((name) => [name, rest[name]]));
  const parts = isVersion(subject) ? [versionText(subject)] : [];
  const others = Object.entries(rest).filter(([name]) => parts.length === 0 || !VERSION_FIELDS.includes(name));
  parts.push(...listed(others, ([name, value]) => fieldText(name, value, literal)));
  return { type: keyText(type), contents: parts.length === 0 ? '' : `{${parts.join(', ')}}` };
}

function longLiteral(value: unknown): string {
  return brief(value, MAX_LITERAL_LENGTH);
}

function fieldText(name: string, value: unknown, literal: Literal): string {
  if (Array.isArray(value) && value.length > 0) {
    if (name === 'updates' && value.every(isUpdate)) return listed(value, updateText).join(', ');
    if (name === 'versions' && value.every(isVersion)) return listed(value, versionText).join(', ');
    if (name === 'wanted') return `wanted: [${listed(value, keyText).join(', ')}]`;
  }
  return `${keyText(name)}: ${literal(value)}`;
}

/**
 * A value by itself, for a sentence or a legend. A long one is shortened to a part in which it differs from the other
 * values of its run, or else not at all.
 */
export function valueText(value: string, among: readonly string[], maxLength = MAX_NAMED_LENGTH): string {
  if (value === '') return 'the tombstone';
  if (Array.from(value).length <= maxLength) return quoted(value);
  const values = [...new Set([value, ...among])].map((each) => Array.from(each));
  for (const shorten of [keepStart, keepEnd]) {
    const short = values.map((characters) =>
      characters.length <= maxLength ? characters.join('') : shorten(characters, maxLength - '...'.length),
    );
    if (new Set(short).size === short.length) return quoted(short[0]!);
  }
  return quoted(value);
}

function keepStart(characters: readonly string[], length: number): string {
  return `${characters.slice(0, length).join('')}...`;
}

function keepEnd(characters: readonly string[], length: number): string {
  return `...${characters.slice(-length).join('')}`;
}

/** A key needs no quotes, unless it could be mistaken for a number or has unusual characters. */
export function keyText(key: unknown): string {
  if (typeof key !== 'string') return brief(key);
  return PLAIN_KEY.test(key) ? key : quoted(key);
}

/** A very long string is cut, and followed by a checksum that tells it from others with the same start. */
function quoted(text: string): string {
  if (text.length > MAX_QUOTED_LENGTH) {
    const start = keepStart(Array.from(text.slice(0, MAX_QUOTED_LENGTH)), MAX_NAMED_LENGTH);
    return `${quoted(start)}#${checksum(text)}`;
  }
  return JSON.stringify(text).replaceAll(CONFUSABLE, (character) => (character === ' ' ? ' ' : escaped(character)));
}

export function escaped(character: string): string {
  return `\\u{${character.codePointAt(0)!.toString(16)}}`;
}

/** FNV-1a. */
function checksum(text: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36);
}

function listed<T>(items: readonly T[], text: (item: T) => string): string[] {
  const texts = Array.from(items.slice(0, MAX_LISTED), (item) => text(item));
  return items.length > MAX_LISTED ? [...texts, `${items.length - MAX_LISTED} more`] : texts;
}

export function isUpdate(value: unknown): value is Update {
  const fields = dataFieldsOf(value);
  return typeof fields?.['value'] === 'string' && hasVersion(fields) && Object.keys(fields).length === 4;
}

export function isVersion(value: unknown): value is Version {
  const fields = dataFieldsOf(value);
  return fields !== undefined && hasVersion(fields) && Object.keys(fields).length === VERSION_FIELDS.length;
}

function hasVersion({ key, version, writer }: Fields): boolean {
  return typeof key === 'string' && typeof version === 'number' && typeof writer === 'number';
}

/** A getter could change the learner's state or throw, so it is never called. */
function dataFieldsOf(value: unknown): Fields | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const names = Object.keys(value);
  return Object.fromEntries(names.map((name) => [name, Object.getOwnPropertyDescriptor(value, name)?.value]));
}
