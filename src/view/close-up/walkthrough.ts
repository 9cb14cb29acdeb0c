/** Draws one row of a walkthrough: the nodes' cards, the messages so far below them, and the caption. */
import type { NodeId } from '../../gossip/types.ts';
import { isChanged, type Card } from '../../recording/cards/card.ts';
import { rowsUpTo, type Row, type Walkthrough } from '../../recording/walkthrough.ts';
import { ascii, beside, inline, join, line, type Line, type Size, type Style } from '../../terminal/line.ts';
import { Sketch } from '../../terminal/sketch.ts';
import { wrap } from '../../terminal/wrap.ts';
import { lostSymbol, narrow } from '../panels/glyphs.ts';
import { boxRows, drawBox, drawInRow, fitsIn, flow, onlyChanges, strokesOf } from './cards.ts';

const MIN_LANE = 14;
const MAX_LANE = 26;
/** The lifelines need a row to start, and a message may need a row for its label. */
const MIN_DIAGRAM_ROWS = 5;
/** An arrow's two ends, and a stroke and a space on either side of its label. */
const ARROW_COLUMNS = 6;
const RANKS = { lifeline: 1, arrow: 2, label: 3 } as const;

export interface WalkthroughOptions extends Size {
  readonly unicode: boolean;
  /** How far the message has flown, from 0 to 1. */
  readonly progress?: number;
  /** The row is shown by itself, without the messages before it. */
  readonly isAlone?: boolean;
}

/** Each node has a lane of this many columns. */
interface Stage {
  readonly nodes: number;
  readonly lane: number;
  readonly columns: number;
  readonly unicode: boolean;
}

/** Returns at most `rows` lines. The caption is shown whole or not at all. */
export function drawWalkthrough(walkthrough: Walkthrough, index: number, options: WalkthroughOptions): Line[] {
  const { columns, unicode, progress = 1 } = options;
  const { nodes } = walkthrough;
  const row = walkthrough.rows[index]!;
  const caption = wrap(` ${(unicode ? inline : ascii)(row.caption)}`, columns).map((text) => line(text, 'bold'));
  const stage = { nodes, lane: Math.min(MAX_LANE, Math.floor(columns / nodes)), columns, unicode };
  const part = walkthrough.rows.filter(({ isProblem }) => isProblem === row.isProblem);
  const height = Math.max(...part.flatMap(({ cards }) => cards.map((card) => boxRows(card, stage.lane - 1))));
  const room = options.rows - height - caption.length;
  if (stage.lane < MIN_LANE || room < (row.label === '' ? 0 : 1)) return drawInRows(row, caption, options);

  const boxes = cardsDuring(row, progress).map((card) => {
    const isIdle = row.node !== undefined && card.node !== row.node && card.node !== row.from;
    const lines = drawBox(card, { columns: stage.lane - 1, rows: height, unicode, isIdle });
    return { lines: lines.map((each) => join(line(' '), each)), columns: stage.lane };
  });
  const cards = beside(...boxes);
  if (room >= MIN_DIAGRAM_ROWS && options.isAlone !== true) {
    return [...cards, ...drawDiagram(rowsUpTo(walkthrough, index), stage, room - 1, progress), [], ...caption];
  }
  if (room === 0) return [...cards, ...caption];
  return [...cards.slice(0, -1), ...drawElbow(row, stage, cards.at(-1)!, progress), ...caption];
}

/** The receiver changes when the message arrives. */
function cardsDuring({ cards, from, node, lost }: Row, progress: number): readonly Card[] {
  if (progress >= 1 || from === undefined || lost) return cards;
  const entries = cards[node!]!.entries.flatMap(({ was, ...entry }) => {
    if (was === undefined) return entry;
    return was === '' ? [] : { name: entry.name, text: was };
  });
  return cards.with(node!, { ...cards[node!]!, entries });
}

function centerOf({ lane }: Stage, node: NodeId): number {
  return node * lane + Math.floor(lane / 2);
}

/** The cards' bottom border and one more row. The arrow's ends move apart until its label fits between them. */
function drawElbow(row: Row, stage: Stage, border: Line, progress: number): Line[] {
  const { corners, tee, up } = strokesOf(stage.unicode);
  const sketch = new Sketch(stage.columns, 2, stage.unicode);
  let x = 0;
  for (const { text, style } of border) {
    sketch.text({ x, y: 0 }, text, { style, rank: RANKS.lifeline });
    x += text.length;
  }
  if (row.from === undefined) {
    if (row.node !== undefined) drawLabel(sketch, row.label, centerOf(stage, row.node), 1, 'fresh');
    return sketch.lines();
  }
  const [from, to] = [centerOf(stage, row.from), centerOf(stage, row.node!)];
  const direction = Math.sign(to - from);
  const missing = Math.ceil((arrowWidth(row) - Math.abs(to - from) - 1) / 2);
  const maxShift = Math.floor(stage.lane / 2) - 2;
  const fits = missing <= maxShift;
  // Otherwise, the ends move together, which leaves the most room beside the arrow.
  const shift = fits ? Math.max(0, missing) : -maxShift;
  const [start, end] = [from - direction * shift, to + direction * shift];
  const pen = { style: arrowStyle(row), rank: RANKS.label };
  drawArrow(sketch, { ...row, label: fits ? row.label : '' }, { start, end, y: 1, progress });
  if (!fits) drawLabelBeside(sketch, row.label, start, end);
  sketch.text({ x: start, y: 0 }, tee, pen);
  sketch.text({ x: start, y: 1 }, corners[direction > 0 ? 2 : 3]!, pen);
  if (progress >= 1 && !row.lost) {
    sketch.text({ x: end, y: 0 }, up, pen);
    sketch.text({ x: end, y: 1 }, corners[direction > 0 ? 3 : 2]!, pen);
  }
  return sketch.lines();
}

/** A sequence diagram of the latest rows that fit. Earlier ones are dim. */
function drawDiagram(script: readonly Row[], stage: Stage, room: number, progress: number): Line[] {
  const { down } = strokesOf(stage.unicode);
  const shown = script.filter((row) => row.label !== '');
  const blocks = shown.map((row, index) => {
    const isPast = row !== script.at(-1);
    const [start, end] = [centerOf(stage, row.from ?? row.node!), centerOf(stage, row.node!)];
    const isInline = row.from === undefined || arrowWidth(row) <= Math.abs(end - start) + 1;
    const sketch = new Sketch(stage.columns, isInline ? 1 : 2, stage.unicode);
    for (let y = 0; y < sketch.rows; y++) {
      for (let node = 0; node < stage.nodes; node++) {
        sketch.text({ x: centerOf(stage, node), y }, down, { style: 'dim', rank: RANKS.lifeline });
      }
    }
    const round = row.round === shown[index - 1]?.round ? '' : `round ${row.round}`;
    if (round !== '') sketch.text({ x: 1, y: 0 }, round, { style: 'dim', rank: RANKS.lifeline });
    if (row.from === undefined || !isInline) {
      const center = Math.max((start + end) / 2, round.length + 2 + narrow(row.label).length / 2);
      drawLabel(sketch, row.label, center, 0, isPast ? 'dim' : 'fresh');
    }
    if (row.from !== undefined) {
      const path = { start, end: end - Math.sign(end - start), y: sketch.rows - 1, progress: isPast ? 1 : progress };
      drawArrow(sketch, { ...row, label: isInline ? row.label : '' }, path, isPast);
    }
    return sketch.lines();
  });
  while (blocks.flat().length > room) blocks.shift();
  return blocks.flat();
}

interface Path {
  readonly start: number;
  readonly end: number;
  readonly y: number;
  readonly progress: number;
}

const LOST = 'lost';

function arrowWidth({ label, lost }: Row): number {
  return narrow(label).length + ARROW_COLUMNS + (lost ? LOST.length + 2 : 0);
}

function arrowStyle({ lost }: Row): Style {
  return lost ? 'dead' : 'infective';
}

function drawArrow(sketch: Sketch, row: Row, { start, end, y, progress }: Path, isPast = false): void {
  const { across, right, left } = strokesOf(sketch.unicode);
  const direction = Math.sign(end - start);
  const pen = { style: isPast ? 'dim' : arrowStyle(row), rank: RANKS.arrow } as const;
  const last = row.lost ? end - direction * (LOST.length + 1) : end;
  const head = start + Math.round((last - start) * progress);
  for (let x = start + direction; direction * (head - x) > 0; x += direction) sketch.text({ x, y }, across, pen);
  if (row.lost && progress >= 1) {
    const cross = lostSymbol(sketch.unicode).text;
    sketch.text({ x: Math.min(last, end), y }, direction > 0 ? `${cross} ${LOST}` : `${LOST} ${cross}`, pen);
  } else {
    sketch.text({ x: head, y }, direction > 0 ? right : left, pen);
  }
  drawLabel(sketch, row.label, (start + last + 1) / 2, y, isPast ? 'dim' : 'fresh');
}

function drawLabel(sketch: Sketch, label: string, center: number, y: number, style: Style): void {
  if (label === '') return;
  const text = ` ${narrow(label)} `;
  const x = Math.max(0, Math.min(Math.round(center - text.length / 2), sketch.columns - text.length));
  sketch.text({ x, y }, text, { style, rank: RANKS.label });
}

/** On the side of the arrow that has more room. */
function drawLabelBeside(sketch: Sketch, label: string, start: number, end: number): void {
  const [left, right] = [Math.min(start, end), Math.max(start, end)];
  const half = narrow(label).length / 2 + 1;
  drawLabel(sketch, label, left > sketch.columns - right ? left - half : right + 1 + half, 1, 'fresh');
}

/** For a very small area: the message and the cards that it changed, and the caption if that fits too. */
function drawInRows(row: Row, caption: readonly Line[], { columns, rows, unicode }: WalkthroughOptions): Line[] {
  const { across, right } = strokesOf(unicode);
  const { from, node, label, lost } = row;
  const head = lost ? `${lostSymbol(unicode).text} ${LOST}` : right;
  const arrow = label === '' ? [] : [line(`${across} ${inline(label)} ${across}${head}`, arrowStyle(row))];
  const hasChanged = (id: NodeId | undefined): boolean => id !== undefined && row.cards[id]!.entries.some(isChanged);
  // If the event changes neither node, the sender's state explains its message.
  const subject = hasChanged(node) || from === undefined ? node : from;
  const layouts = ['past', 'present', 'name'].map((detail) => {
    const draw = (id: NodeId | undefined): Line[] => {
      if (id === undefined) return [];
      const card =
        id === subject && detail !== 'name' ? onlyChanges(row.cards[id]!) : { ...row.cards[id]!, entries: [] };
      return [drawInRow(card, { showsPast: detail === 'past' })];
    };
    return flow([...draw(from), ...arrow, ...draw(node)], columns, ' ');
  });
  const withCaption = (lines: readonly Line[]): Line[] => [...lines, ...caption];
  const [past, present, names] = layouts as [Line[], Line[], Line[]];
  const choices = [withCaption(past), withCaption(present), past, present, withCaption(names), names, withCaption([])];
  return choices.find((lines) => lines.length > 0 && fitsIn(lines, { columns, rows })) ?? [];
}
