import type { NodeId, StoringNode, Update } from '../../gossip/types.ts';

/** A member's public profile. It is the only information about a learner that is gossiped to the class. */
export interface Badge {
  readonly name: string;
  /** The steps that the learner has finished without catching up, such as `1234`. */
  readonly steps?: string;
  /** The same from step 10 on, such as `10 11`. Earlier releases read `steps` digit by digit. */
  readonly laterSteps?: string;
  /** A question number and the chosen answer, such as `7b`. */
  readonly guess?: string;
  /** Whether the learner has asked for help. */
  readonly help?: boolean;
}

/** The longest name that fits beside a dot in the projector view. */
const MAX_NAME_GRAPHEMES = 20;
/** One grapheme can consist of many code units. */
const MAX_NAME_CODE_UNITS = 80;
const KEY_PREFIX = 'badge/';
/** Members recognize the projector node by this name, so it is part of the wire format. */
export const PROJECTOR_NAME = 'the wall';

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

type SolvedFields = Pick<Badge, 'steps' | 'laterSteps'>;

export function encodeSolved(solved: readonly number[]): SolvedFields {
  return {
    steps: solved.filter((step) => step < 10).join(''),
    laterSteps: solved.filter((step) => step >= 10).join(' '),
  };
}

export function decodeSolved({ steps = '', laterSteps = '' }: SolvedFields): number[] {
  return [...new Set([...Array.from(steps), ...(laterSteps.match(/\d+/g) ?? [])].map(Number))];
}

export function badgeUpdate(id: NodeId, badge: Badge, version: number): Update {
  return { key: `${KEY_PREFIX}${id}`, value: JSON.stringify(badge), version, writer: id };
}

/** Reads a member's badge from a node's store. Peers can write anything, so the writer and fields are validated. */
export function badgeOf(id: NodeId, read: (key: string) => Update | undefined): Badge | undefined {
  const update = read(`${KEY_PREFIX}${id}`);
  if (update?.writer !== id) return undefined;
  return parseBadge(parseFields(update.value));
}

/** Copies the valid fields out of untrusted data. */
export function parseBadge(data: unknown): Badge | undefined {
  const { name, steps, laterSteps, guess, help } = Object(data) as Record<string, unknown>;
  if (typeof name !== 'string' || validateName(name) !== undefined) return undefined;
  return {
    name: sanitizeName(name),
    ...(typeof steps === 'string' && /^[1-9]{1,9}$/.test(steps) ? { steps } : {}),
    ...(typeof laterSteps === 'string' && /^\d\d( \d\d){0,9}$/.test(laterSteps) ? { laterSteps } : {}),
    ...(typeof guess === 'string' && /^\d{1,6}[abc]$/.test(guess) ? { guess } : {}),
    ...(help === true ? { help } : {}),
  };
}

/** True if this node knows at least one projector node, and considers all of them dead. */
export function isProjectorDead(node: StoringNode): boolean {
  const ids = node.readAll().flatMap(({ key, writer }) => (key.startsWith(KEY_PREFIX) ? [writer] : []));
  const projectors = ids.filter((id) => badgeOf(id, (key) => node.read(key))?.name === PROJECTOR_NAME);
  return projectors.length > 0 && projectors.every((id) => node.beliefs?.get(id) === 'dead');
}

/** Parses a JSON object. Returns an empty object for invalid JSON. */
export function parseFields(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text)) as Readonly<Record<string, unknown>>;
  } catch {
    return {};
  }
}
