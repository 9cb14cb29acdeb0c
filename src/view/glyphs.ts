/** The characters for the roles of a scene. */
import type { NodeId } from '../gossip/types.ts';
import { decays, hasCrashes, lastStored, valueIn, isDown } from '../recording/reading.ts';
import { CRASHED, FRESH, STATE_BITS, type Recording } from '../recording/recording.ts';
import { DISTINCT_VALUE_SHAPES, markerOf, type Hue, type Role, type Shape } from '../recording/views/roles.ts';
import { categoriesOf, rolesAfter } from '../recording/views/scene.ts';
import type { Category, Context } from '../recording/views/view.ts';
import { inline, type Span, type Style } from '../platform/text/line.ts';
import { groupOf } from '../recording/views/values.ts';
import { escaped, updateLabels, valueText } from '../host/node/notation.ts';
import { presencesIn } from '../recording/views/members.ts';

/** A symbol, and what it means. */
export interface Key extends Span {
  readonly meaning: string;
  readonly count?: number;
}

/** The same with the number of nodes that have it. */
export interface Entry extends Key {
  readonly count: number;
  /** Worth listing only while its count is above 0. */
  readonly isRare?: boolean | undefined;
}

/** How the nodes of one frame are drawn in the grid and the timeline. */
export interface Glyphs {
  of(node: NodeId): Span;
  /** One character for several nodes. */
  ofMany(nodes: readonly NodeId[]): Span;
  /** Its length does not change from round to round. */
  readonly legend: readonly Entry[];
}

const STYLES: Readonly<Record<Hue, Style>> = {
  orange: 'infective',
  blue: 'removed',
  navy: 'removed',
  cyan: 'removed',
  red: 'dead',
  pink: 'suspect',
  green: 'other',
  violet: 'accent',
  gray: 'dim',
  ink: 'plain',
};

/** None has an ambiguous East Asian width, as the usual ● ○ ■ ◆ ▲ do, so they take one column in every terminal. */
const SHAPES: Readonly<Record<Shape, string>> = {
  ring: '❍',
  disc: '◉',
  square: '∎',
  diamond: '❖',
  triangle: '◭',
  cross: '✘',
  outline: '▫',
  speck: '_',
};
const PAUSE_SYMBOL = '◫';

const MAX_TAG_LENGTH = 5;
const NEW: Span = { text: '@', style: 'fresh' };
const MIXED: Span = { text: '/', style: 'other' };
/** The roles that `ofMany` counts in tenths. */
const COUNTED: readonly Role[] = ['hot', 'cooled', 'aware', 'right', 'dead', 'deadToFew', 'deadToMany', 'cleared'];

export function symbolOf(role: Role, unicode: boolean): Span {
  const { hue, shape, ascii: letter } = markerOf(role);
  const hasShape = unicode && (typeof role !== 'number' || role < DISTINCT_VALUE_SHAPES);
  const symbol = role === 'paused' ? PAUSE_SYMBOL : SHAPES[shape];
  return { text: hasShape ? symbol : letter, style: role === 'down' ? 'bad' : STYLES[hue] };
}

/** In the network, an ASCII period would get lost among the lines. */
export function nodeSymbol(role: Role, unicode: boolean): Span {
  return role === 'empty' && !unicode ? { text: 'O', style: 'plain' } : symbolOf(role, unicode);
}

/** The character that tells a message from other kinds without color. For a value, it is the first letter. */
export function badgeOf({ role, label }: Category, unicode: boolean): string | undefined {
  if (typeof role !== 'number') return markerOf(role).badge;
  // In ASCII, the nodes are letters themselves.
  return unicode ? /"(\w)/.exec(label)?.[1] : undefined;
}

export function lostSymbol(unicode: boolean): Span {
  return { text: unicode ? '✕' : 'x', style: 'dead' };
}

/** What a node holds, in ever shorter forms. */
export interface Tag {
  readonly texts: readonly string[];
  readonly style: Style;
}

/** The update that each live node holds `at` milliseconds into a round, in one column per character. */
export function valueTags(recording: Recording, round: number, at = Infinity): (Tag | undefined)[] {
  const { frames, values, scenario } = recording;
  const cells = [...frames[at === Infinity ? round : Math.max(0, round - 1)]!.cells];
  const changes = at === Infinity ? [] : (frames[round]!.motion?.changes ?? []);
  for (const change of changes) if (change.at <= at) cells[change.node] = change.state.cell;
  return cells.slice(0, scenario.nodes).map((cell, node) => {
    const role = (cell & CRASHED) === 0 ? groupOf(recording, valueIn(cell)) : undefined;
    if (role === undefined) return undefined;
    const value = values[valueIn(cell)]!;
    const text = value === '' ? '""' : narrow(valueText(value, values, MAX_TAG_LENGTH));
    const update = lastStored(recording, node, round, at);
    const texts = [...(update === undefined ? [] : updateLabels(text, update)), text, text.slice(1, -1)];
    return { texts, style: symbolOf(recording.cluster?.paused.includes(node) ? 'paused' : role, false).style };
  });
}

/** Text in ASCII, for a sketch or an old terminal. Replacing other characters with `?` would make values look alike. */
export function narrow(text: string): string {
  return text.replaceAll(/[^\x20-\x7e]/gu, escaped);
}

export function legendOf(
  categories: readonly Category[],
  roles: readonly Role[],
  unicode: boolean,
  symbol = nodeSymbol,
): Entry[] {
  const counts = new Map<Role, number>();
  for (const role of roles) counts.set(role, (counts.get(role) ?? 0) + 1);
  return categories.map(({ label, role, isRare }) => ({
    ...symbol(role, unicode),
    meaning: inline(label),
    count: counts.get(role) ?? 0,
    isRare,
  }));
}

/**
 * With `shapes`, the same symbols as in the network. Otherwise ASCII, in which a node that has just changed stands
 * out.
 */
export function glyphsOf(context: Context, shapes: boolean): Glyphs {
  const { recording, frame } = context;
  const roles = rolesAfter(context);
  const categories = categoriesOf(context);
  const symbols = new Map(categories.map(({ role }) => [role, symbolOf(role, shapes)]));
  const hasNew = !shapes && (recording.view === 'values' || symbols.has('hot') || symbols.has('aware'));
  const before = hasNew && symbols.has('aware') ? rolesAfter(context, Math.max(0, frame.round - 1)) : [];
  const isNew = (node: NodeId): boolean => {
    if (!hasNew || isDown(frame, node)) return false;
    return symbols.has('aware')
      ? roles[node] === 'aware' && before[node] !== 'aware'
      : (frame.cells[node]! & STATE_BITS) === FRESH;
  };
  const isLetter = recording.view === 'values';
  const of = (node: NodeId): Span => {
    const symbol = symbols.get(roles[node]!)!;
    if (!isNew(node)) return symbol;
    return isLetter ? { ...symbol, text: symbol.text.toUpperCase() } : NEW;
  };
  const ofMany = (nodes: readonly NodeId[]): Span => {
    const first = roles[nodes[0]!]!;
    if (nodes.every((node) => roles[node] === first) && first !== 'aware') return symbols.get(first)!;
    if (symbols.has(0) || symbols.has(1)) return MIXED;
    return tenths(nodes.filter((node) => COUNTED.includes(roles[node]!)).length, nodes.length);
  };
  return {
    of,
    ofMany,
    get legend() {
      const legend = legendOf(
        categories.filter((category) => mayOccur(category, recording)),
        roles,
        shapes,
        symbolOf,
      );
      const count = roles.filter((_, node) => isNew(node)).length;
      if (!hasNew) return legend;
      // The new nodes also count in their category, so that it agrees with the sentences below the picture.
      const symbol: Span = isLetter ? { text: 'A', style: 'plain' } : NEW;
      return [...legend, { ...symbol, meaning: 'just changed', count }];
    },
  };
}

/** Whether a legend of fixed length needs a row for the category. */
function mayOccur({ role, isRare }: Category, recording: Recording): boolean {
  if (isRare !== true) return true;
  if (role === 'down' && recording.frames[0]?.members !== undefined) return presencesIn(recording).includes('crashed');
  if (role === 'down') return hasCrashes(recording);
  if (role === 'cooled') return decays(recording);
  if (role === 'cleared') return recording.falseDeaths.length > 0;
  if (role === 'dead') return recording.frames.some(({ falselyDead }) => falselyDead > 0);
  return role !== 'suspect' || recording.frames.some(({ opinions }) => opinions.some(({ suspect }) => suspect > 0));
}

/** One character for a share of many nodes: none, tenths, or all. */
function tenths(part: number, whole: number): Span {
  if (part === 0) return symbolOf('empty', false);
  if (part === whole) return symbolOf('hot', false);
  return { text: String(Math.max(1, Math.floor((10 * part) / whole))), style: 'fresh' };
}
