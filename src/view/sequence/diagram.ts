import type { NodeId } from '../../gossip/types.ts';
import { ascii, cut, inline, join, line, widthOf, type Line, type Style } from '../../platform/text/line.ts';
import { columnsOf, firstColumns } from '../../platform/text/width.ts';
import { wrap } from '../../platform/text/wrap.ts';

/** The contents of a sequence diagram. */
export interface Sequence {
  /** One column per node, from left to right. */
  readonly nodes: readonly NodeId[];
  readonly rows: readonly Row[];
}

export type Row = { readonly round: number } & (Arrow | Note);

export interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
  /** `leaves` and `comes` are the departure and arrival of a delayed message. */
  readonly fate: 'arrives' | 'lost' | 'leaves' | 'comes';
  /** Set on the messages of a failed probe: its first ping, or any ping-req, proxied ping or ack that follows. */
  readonly probe?: 'start' | 'follow-up';
}

/** A local event or state change at one node. */
export interface Note {
  readonly node: NodeId;
  readonly text: string;
  readonly style?: Style;
  /** Ends the node's lifeline. */
  readonly ends?: boolean;
}

/** Room for `round 12`. */
const LABEL_WIDTH = 9;
/** Columns that are further apart are hard to follow. */
const MAX_COLUMN_GAP = 30;

/** Draws a sequence diagram with one column per node and one arrow per message. Time runs downward. */
export function drawSequence({ nodes, rows }: Sequence, width = 80, unicode = false): Line[] {
  const printable = unicode ? inline : ascii;
  const gap = Math.min(MAX_COLUMN_GAP, Math.floor((width - LABEL_WIDTH) / nodes.length));
  const place = (node: NodeId): number => LABEL_WIDTH + nodes.indexOf(node) * gap;
  const ended = new Set<NodeId>();
  let round = 0;
  const drawn = rows.flatMap((row): Line[] => {
    const bars = nodes.map((node): Segment => ({ at: place(node), piece: line(ended.has(node) ? '' : '|', 'dim') }));
    const label: Segment = { at: 0, piece: line(row.round === round ? '' : `round ${row.round}`, 'dim') };
    round = row.round;
    const text = printable(row.text);
    const stack = (segments: readonly Segment[]): Line[] =>
      segments.map((segment, i) => overlay(width, [...(i === 0 ? [label] : []), ...bars, segment]));
    if ('node' in row) {
      if (row.ends === true) ended.add(row.node);
      return stack(paragraphAt(place(row.node), text, width, row.style));
    }
    const message = addressed({ ...row, text }, nodes);
    const [from, to] = [place(row.from), place(row.to)];
    if (columnsOf(message.text) < Math.abs(to - from) - ARROW_OVERHEAD[row.fate])
      return stack([arrow(message, from, to)]);
    const start = Math.max(LABEL_WIDTH, Math.min(from + 2, to + 2, width - columnsOf(message.text)));
    return stack([...paragraphAt(start, message.text, width), arrow({ ...message, text: '' }, from, to)]);
  });
  return [heading(nodes, gap, place, width), ...drawn];
}

/** Text is never cut, because the rest of an update may be what tells it from another. It covers other lifelines. */
function paragraphAt(at: number, text: string, width: number, style?: Style): Segment[] {
  return wrap(text, width - at, 2).map((row) => ({ at, piece: line(row, style) }));
}

function heading(nodes: readonly NodeId[], gap: number, place: (node: NodeId) => number, width: number): Line {
  const names = nodes.map((node) => `node ${node}`);
  const fits = names.every((name) => name.length < gap);
  return overlay(
    width,
    nodes.map((node, i) => ({ at: place(node), piece: line(fits ? names[i]! : String(node), 'bold') })),
  );
}

/** A piece of a row, and where it begins. */
interface Segment {
  readonly at: number;
  readonly piece: Line;
}

/** Pieces on one row. Where two meet, the later one covers the other. */
function overlay(width: number, segments: readonly Segment[]): Line {
  let row: Line = [];
  for (const { at, piece } of segments) {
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

function arrow({ text, fate }: Arrow, from: number, to: number): Segment {
  const space = Math.abs(to - from) - 1;
  const isPadded = text !== '' && columnsOf(text) + 2 <= space - ARROW_OVERHEAD[fate];
  const label = isPadded ? ` ${text} ` : text;
  const drawn = forward(label, space, fate);
  const style = fate === 'lost' ? 'dead' : 'plain';
  if (from < to) return { at: from + 1 + (fate === 'comes' ? space - columnsOf(drawn) : 0), piece: line(drawn, style) };
  return { at: from - (fate === 'comes' ? space : columnsOf(drawn)), piece: line(mirrored(drawn, label), style) };
}

/** Adds the sender or recipient to a partial arrow's label, which is ambiguous unless the columns are adjacent. */
function addressed(row: Arrow, nodes: readonly NodeId[]): Arrow {
  const isNear = Math.abs(nodes.indexOf(row.from) - nodes.indexOf(row.to)) === 1;
  if (isNear || row.fate === 'arrives') return row;
  return { ...row, text: row.fate === 'comes' ? `from ${row.from}: ${row.text}` : `to ${row.to}: ${row.text}` };
}

/** The minimum width of an arrow, excluding its label. */
const ARROW_OVERHEAD = { arrives: 2, lost: 3, leaves: 4, comes: 4 };

/** Draws a left-to-right arrow. Only a delivered message spans the full width. */
function forward(label: string, space: number, fate: Arrow['fate']): string {
  const dashes = space - columnsOf(label) - 1;
  const tail = '-'.repeat(Math.max(1, Math.min(2, space - columnsOf(label) - ARROW_OVERHEAD[fate] + 1)));
  switch (fate) {
    case 'arrives':
      return `${'-'.repeat(Math.ceil(dashes / 2))}${label}${'-'.repeat(Math.floor(dashes / 2))}>`;
    case 'lost':
      return `${tail}${label}${tail}X`;
    case 'leaves':
      return `${tail}${label}...`;
    case 'comes':
      return `...${label}${tail === '--' ? '-' : ''}>`;
  }
}

/** Reverses an arrow's direction without reversing its label. */
function mirrored(drawn: string, label: string): string {
  const at = label === '' ? drawn.length : drawn.indexOf(label);
  const reverse = (part: string): string => part.split('').reverse().join('').replace('>', '<');
  return `${reverse(drawn.slice(at + label.length))}${label}${reverse(drawn.slice(0, at))}`;
}
