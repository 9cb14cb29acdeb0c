import type { NodeId } from '../../gossip/types.ts';
import { ascii, cut, inline, join, line, textOf, widthOf, type Line, type Style } from '../../terminal/line.ts';
import { columnsOf, firstColumns } from '../../terminal/width.ts';

/** What happened between a few nodes, in order. */
export interface Story {
  /** A column each, from left to right. */
  readonly nodes: readonly NodeId[];
  readonly rows: readonly Row[];
}

export type Row = { readonly round: number } & (Arrow | Note);

export interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
  /** `leaves` and `comes` are the two ends of a message that is long under way. */
  readonly fate: 'arrives' | 'lost' | 'leaves' | 'comes';
  /** Set on the messages of a failed probe: its first ping, or any ping-req, proxied ping or ack that follows. */
  readonly probe?: 'start' | 'follow-up';
}

/** Something that happens to one node, or that it believes from now on. */
export interface Note {
  readonly node: NodeId;
  readonly text: string;
  readonly style?: Style;
  /** There is no more of this node from here on. */
  readonly ends?: boolean;
}

/** Room for `round 12`. */
const LABEL = 9;
/** Columns that are further apart are hard to follow. */
const WIDEST = 30;

/** A column a node, time downwards, an arrow a message. */
export function drawColumns({ nodes, rows }: Story, width = 80, unicode = false): Line[] {
  const printable = unicode ? inline : ascii;
  const gap = Math.min(WIDEST, Math.floor((width - LABEL) / nodes.length));
  const place = (node: NodeId): number => LABEL + nodes.indexOf(node) * gap;
  const ended = new Set<NodeId>();
  let round = 0;
  const drawn = rows.map((row): Line => {
    const bars = nodes.map((node): Mark => ({ at: place(node), piece: line(ended.has(node) ? '' : '|', 'dim') }));
    const label: Mark = { at: 0, piece: line(row.round === round ? '' : `round ${row.round}`, 'dim') };
    round = row.round;
    const text = printable(row.text);
    if (!('node' in row)) {
      return over(width, [label, ...bars, arrow(addressed({ ...row, text }, nodes), place(row.from), place(row.to))]);
    }
    if (row.ends === true) ended.add(row.node);
    // Where columns are narrow, a note may cover the next ones.
    const isLast = row.node === nodes.at(-1) || gap < NARROW;
    const room = isLast ? width - place(row.node) : gap - 1;
    return over(width, [label, ...bars, { at: place(row.node), piece: cut(line(text, row.style), room, '..') }]);
  });
  return [heading(nodes, gap, place, width), ...drawn];
}

/** Less than a note of three words. */
const NARROW = 20;

function heading(nodes: readonly NodeId[], gap: number, place: (node: NodeId) => number, width: number): Line {
  const names = nodes.map((node) => `node ${node}`);
  const fits = names.every((name) => name.length < gap);
  return over(
    width,
    nodes.map((node, i) => ({ at: place(node), piece: line(fits ? names[i]! : String(node), 'bold') })),
  );
}

/** A piece of a row, and where it begins. */
interface Mark {
  readonly at: number;
  readonly piece: Line;
}

/** Pieces on one row. Where two meet, the later one covers the other. */
function over(width: number, marks: readonly Mark[]): Line {
  let row: Line = [];
  for (const { at, piece } of marks) {
    if (piece.length === 0) continue;
    const end = at + widthOf(piece);
    const [before, after] = [cut(row, at), drop(row, end)];
    row = join(before, line(' '.repeat(at - widthOf(before))), piece, after);
  }
  return cut(row, width);
}

/** What is left of a row without its first columns. */
function drop(row: Line, columns: number): Line {
  let left = columns;
  return row.flatMap(({ text, style }) => {
    const rest = text.slice(firstColumns(text, left).length);
    left = Math.max(0, left - columnsOf(text));
    return line(rest, style);
  });
}

function arrow({ text, fate }: Arrow, from: number, to: number): Mark {
  const room = Math.abs(to - from) - 1;
  const words = wordsWithin(text, room - ENDS[fate]);
  const drawn = forward(words, room, fate);
  const style = fate === 'lost' ? 'dead' : 'plain';
  if (from < to) return { at: from + 1 + (fate === 'comes' ? room - columnsOf(drawn) : 0), piece: line(drawn, style) };
  return { at: from - (fate === 'comes' ? room : columnsOf(drawn)), piece: line(mirrored(drawn, words), style) };
}

/** Half an arrow does not show whom it is for, or who sent it, where another column stands between the two. */
function addressed(row: Arrow, nodes: readonly NodeId[]): Arrow {
  const isNear = Math.abs(nodes.indexOf(row.from) - nodes.indexOf(row.to)) === 1;
  if (isNear || row.fate === 'arrives') return row;
  return { ...row, text: row.fate === 'comes' ? `from ${row.from}: ${row.text}` : `to ${row.to}: ${row.text}` };
}

/** What an arrow takes at least beside its words. */
const ENDS = { arrives: 2, lost: 3, leaves: 4, comes: 4 };

/** Words with air around them, or without; and none where hardly one would be left. */
function wordsWithin(text: string, room: number): string {
  if (columnsOf(text) + 2 <= room) return ` ${text} `;
  if (columnsOf(text) <= room) return text;
  return room < 8 ? '' : textOf(cut(line(text), room, '..'));
}

/** An arrow from left to right. Only what arrives goes all the way. */
function forward(words: string, room: number, fate: Arrow['fate']): string {
  const dashes = room - columnsOf(words) - 1;
  const tail = '-'.repeat(Math.max(1, Math.min(2, room - columnsOf(words) - ENDS[fate] + 1)));
  switch (fate) {
    case 'arrives':
      return `${'-'.repeat(Math.ceil(dashes / 2))}${words}${'-'.repeat(Math.floor(dashes / 2))}>`;
    case 'lost':
      return `${tail}${words}${tail}X`;
    case 'leaves':
      return `${tail}${words}...`;
    case 'comes':
      return `...${words}${tail === '--' ? '-' : ''}>`;
  }
}

/** The same from right to left; but words are read as they are. */
function mirrored(drawn: string, words: string): string {
  const at = words === '' ? drawn.length : drawn.indexOf(words);
  const turned = (part: string): string => part.split('').reverse().join('').replace('>', '<');
  return `${turned(drawn.slice(at + words.length))}${words}${turned(drawn.slice(0, at))}`;
}
