import * as v from 'valibot';
import type { NodeId, StoringNode, Update } from '../../../src/gossip/types.ts';
import { ifValid, Integer, listOf, readJson, type Shape } from '../../../src/platform/schema.ts';

/** The longest name that fits beside a dot in the projector view. */
const MAX_NAME_GRAPHEMES = 20;
/** One grapheme can consist of many code units. */
const MAX_NAME_CODE_UNITS = 80;
const MAX_STEP = 99;
const KEY_PREFIX = 'badge/';
/** Members recognize the projector node by this name, so it is part of the wire format. */
export const PROJECTOR_NAME = 'the wall';

export const Name = v.pipe(
  v.string(),
  v.check((name) => validateName(name) === undefined),
  v.transform(sanitizeName),
);

/** A member's public profile. It is the only information about a learner that is gossiped to the class. */
export const Badge = v.object({
  name: Name,
  /** The steps that the learner has finished without catching up. */
  solved: ifValid(listOf(v.pipe(Integer, v.minValue(1), v.maxValue(MAX_STEP)), MAX_STEP)),
  /** A question number and the chosen answer, such as `7b`. */
  guess: ifValid(v.pipe(v.string(), v.regex(/^\d{1,6}[abc]$/))),
  /** Whether the learner has asked for help. */
  help: ifValid(v.boolean()),
});
export type Badge = Shape<typeof Badge>;

/** Returns an error message, or undefined if the name is valid. */
export function validateName(text: string): string | undefined {
  const name = sanitizeName(text);
  if (name === '') return 'a name must contain a letter or a digit';
  if (text.length <= MAX_NAME_CODE_UNITS && fits(name)) return undefined;
  return `that name is too long; the limit is ${MAX_NAME_GRAPHEMES} characters`;
}

/**
 * Removes characters that would disrupt nearby labels: line breaks, bidirectional controls and stacked accents. Keeps
 * the zero-width joiner (U+200D), which emoji need.
 */
export function sanitizeName(text: string): string {
  const plain = text
    .slice(0, 2 * MAX_NAME_CODE_UNITS)
    .normalize('NFC')
    .replace(/\s+/gu, ' ')
    .replace(/(?!\u200d)[\p{Cc}\p{Cf}\p{Cs}\p{Co}]/gu, '')
    .replace(/(\p{M}{2})\p{M}+/gu, '$1')
    .trim();
  return /[^\u200d\p{M}\s]/u.test(plain) ? plain : '';
}

/** The projector validates every name for every frame, and segmenting is slow. */
function fits(name: string): boolean {
  if (name.length <= MAX_NAME_GRAPHEMES) return true;
  return [...new Intl.Segmenter(undefined, { granularity: 'grapheme' }).segment(name)].length <= MAX_NAME_GRAPHEMES;
}

export function badgeUpdate(id: NodeId, badge: Badge, version: number): Update {
  return { key: `${KEY_PREFIX}${id}`, value: JSON.stringify(badge), version, writer: id };
}

/** Reads a member's badge from a node's store. Peers can write anything, so the writer and fields are validated. */
export function badgeOf(id: NodeId, read: (key: string) => Update | undefined): Badge | undefined {
  const update = read(`${KEY_PREFIX}${id}`);
  if (update?.writer !== id) return undefined;
  return readJson(Badge, update.value);
}

/** True if this node knows at least one projector node, and considers all of them dead. */
export function isProjectorDead(node: StoringNode): boolean {
  const ids = node.readAll().flatMap(({ key, writer }) => (key.startsWith(KEY_PREFIX) ? [writer] : []));
  const projectors = ids.filter((id) => badgeOf(id, (key) => node.read(key))?.name === PROJECTOR_NAME);
  return projectors.length > 0 && projectors.every((id) => node.beliefs?.get(id) === 'dead');
}
