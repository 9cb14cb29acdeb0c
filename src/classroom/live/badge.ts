import type { NodeId, StoringNode, Update } from '../../gossip/types.ts';

/** What a member of the room tells everybody about itself. Nothing else is told. */
export interface Badge {
  readonly name: string;
  /** The steps that its owner has finished without catching up: `1234`. */
  readonly steps?: string;
  /** The number of a question, and which of its three answers: `7b`. */
  readonly guess?: string;
  /** Its owner would like somebody to come. */
  readonly help?: boolean;
}

/** So many letters, as people count them, fit beside a dot. */
const LONGEST_NAME = 20;
/** Letters may be piled up of many characters. */
const MOST_CHARACTERS = 80;
const KEY = 'badge/';
export const WALL_NAME = 'the wall';

/** Why a name cannot stand on the wall; undefined where it can. */
export function whyNoName(text: string): string | undefined {
  const name = plainName(text);
  if (name === '') return 'a name must contain a letter or a digit';
  if (text.length <= MOST_CHARACTERS && lettersOf(name) <= LONGEST_NAME) return undefined;
  return `that name is too long; the limit is ${LONGEST_NAME} characters`;
}

/**
 * A name without what would do harm to its neighbours: line ends, marks that turn the direction of what follows,
 * and accents piled upon each other. What joins emoji (U+200D) stays.
 */
export function plainName(text: string): string {
  const plain = text
    .slice(0, 2 * MOST_CHARACTERS)
    .normalize('NFC')
    .replace(/\s+/gu, ' ')
    .replace(/(?!\u200d)[\p{Cc}\p{Cf}\p{Cs}\p{Co}]/gu, '')
    .replace(/(\p{M}{2})\p{M}+/gu, '$1')
    .trim();
  return /[^\u200d\p{M}\s]/u.test(plain) ? plain : '';
}

function lettersOf(name: string): number {
  return [...new Intl.Segmenter(undefined, { granularity: 'grapheme' }).segment(name)].length;
}

/** The update by which a member tells what is on its badge. */
export function worn(id: NodeId, badge: Badge, version: number): Update {
  return { key: `${KEY}${id}`, value: JSON.stringify(badge), version, writer: id };
}

/** The badge of `id` among what a node knows. Others may have written anything, so only what is in order is read. */
export function badgeOf(id: NodeId, read: (key: string) => Update | undefined): Badge | undefined {
  const update = read(`${KEY}${id}`);
  if (update?.writer !== id) return undefined;
  return parseBadge(fieldsIn(update.value));
}

/** Copies the valid fields out of untrusted data. */
export function parseBadge(data: unknown): Badge | undefined {
  const { name, steps, guess, help } = Object(data) as Record<string, unknown>;
  if (typeof name !== 'string' || whyNoName(name) !== undefined) return undefined;
  return {
    name: plainName(name),
    ...(typeof steps === 'string' && /^[1-9]{1,9}$/.test(steps) ? { steps } : {}),
    ...(typeof guess === 'string' && /^\d{1,6}[abc]$/.test(guess) ? { guess } : {}),
    ...(help === true ? { help } : {}),
  };
}

/** True if this node has heard of a wall, and believes that every wall is dead. */
export function isWallGone(node: StoringNode): boolean {
  const ids = node.readAll().flatMap(({ key, writer }) => (key.startsWith(KEY) ? [writer] : []));
  const walls = ids.filter((id) => badgeOf(id, (key) => node.read(key))?.name === WALL_NAME);
  return walls.length > 0 && walls.every((id) => node.beliefs?.get(id) === 'dead');
}

/** What a text in JSON holds, if it is an object at all. */
export function fieldsIn(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text)) as Readonly<Record<string, unknown>>;
  } catch {
    return {};
  }
}
