/** Draws one row of a walkthrough: the nodes' cards, the messages so far below them, and the caption. */
import type { NodeId } from '../../gossip/types.ts';
import { isChanged } from '../../recording/cards/card.ts';
import { crowdAt, frameAt, rowsUpTo, visibleEvents } from '../../recording/walkthrough.ts';
import type { Frame, Row, RowEvent, Walkthrough } from '../../recording/walkthrough.ts';
import { ascii, beside, fit, inline, join, line, widthOf } from '../../platform/text/line.ts';
import type { Line, Size, Style } from '../../platform/text/line.ts';
import { Sketch } from '../../terminal/sketch.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { lostSymbol, narrow, symbolOf } from '../../view/glyphs.ts';
import { boxRows, drawBox, drawInRow, fitsIn, flow, onlyChanges, strokesOf } from './cards.ts';
import { drawCrowd } from './crowd.ts';

const MIN_LANE = 14;
const MAX_LANE = 26;
/** A failure's messages have longer labels than a walkthrough's. */
const MAX_FAILURE_LANE = 44;
const MIN_BOX_ROWS = 2;
/** The lifelines need a row to start, and a message may need a row for its label. */
const MIN_DIAGRAM_ROWS = 5;
/** An arrow's two ends, and a stroke and a space on either side of its label. */
const ARROW_COLUMNS = 6;
const RANKS = { lifeline: 1, arrow: 2, label: 3 } as const;

export interface WalkthroughOptions extends Size {
  readonly unicode: boolean;
  /** How long the row has played, as for `frameAt`. */
  readonly time?: number;
  /** The row is shown by itself, without the messages before it. */
  readonly isAlone?: boolean;
}

/** Each node has a lane of this many columns. */
interface Stage {
  readonly nodes: readonly NodeId[];
  readonly lane: number;
  readonly columns: number;
  readonly unicode: boolean;
}

/** Returns at most `rows` lines. The caption is shown whole or not at all. */
export function drawWalkthrough(walkthrough: Walkthrough, index: number, options: WalkthroughOptions): Line[] {
  const { columns, unicode, time } = options;
  const row = walkthrough.rows[index]!;
  const caption = wrap(` ${(unicode ? inline : ascii)(row.caption)}`, columns).map((text) => line(text, 'bold'));
  if (row.crowd !== undefined) {
    const crowd = crowdAt(row.crowd, walkthrough.rows[index - 1], time);
    return [...drawCrowd(crowd, { columns, rows: options.rows - caption.length }, unicode), ...caption];
  }
  const stage = stageOf(row, options);
  const part = walkthrough.rows.filter(({ isProblem }) => isProblem === row.isProblem);
  const height = Math.max(...part.flatMap(({ cards }) => cards.map((card) => boxRows(card, stage.lane - 1))));
  const room = options.rows - height - caption.length;
  const events = visibleEvents(row);
  if (stage.lane < MIN_LANE || room < Math.min(1, events.length)) return drawInRows(row, caption, options);

  const frame = frameAt(row, time);
  const boxes = frame.cards.map((card) => {
    const isIdle = events.length > 0 && !events.some(({ from, node }) => card.node === node || card.node === from);
    const lines = drawBox(card, { columns: stage.lane - 1, rows: height, unicode, isIdle });
    return { lines: lines.map((each) => join(line(' '), each)), columns: stage.lane };
  });
  const cards = beside(...boxes);
  const ownRows = drawDiagram([], frameAt(row), stage, Infinity).length;
  const isAlone = options.isAlone === true;
  if (isAlone ? events.length > 1 && room >= ownRows : room >= Math.max(MIN_DIAGRAM_ROWS, ownRows + 1)) {
    const past = isAlone ? [] : rowsUpTo(walkthrough, index).slice(0, -1).flatMap(visibleEvents);
    const diagram = drawDiagram(past, frame, stage, isAlone ? room : room - 1);
    return [...cards, ...diagram, ...(isAlone ? [] : [[]]), ...caption];
  }
  if (room === 0) return [...cards, ...caption];
  const flying = frame.events.findLast(({ progress }) => progress < 1);
  if (events.length > 1 && flying === undefined) return [...cards, listOf(events, stage), ...caption];
  return [...cards.slice(0, -1), ...drawElbow(flying ?? frame.events.at(-1), stage, cards.at(-1)!), ...caption];
}

function stageOf({ cards }: Row, { columns, unicode }: WalkthroughOptions, maxLane = MAX_LANE): Stage {
  const nodes = cards.map(({ node }) => node);
  return { nodes, lane: Math.min(maxLane, Math.floor(columns / nodes.length)), columns, unicode };
}

/** The last row's cards and messages, and the earlier messages that fit. Empty if the last row does not fit. */
export function drawMessages({ rows }: Walkthrough, owner: NodeId, options: WalkthroughOptions): Line[] {
  const row = rows.at(-1)!;
  const stage = stageOf(row, options, MAX_FAILURE_LANE);
  const height = Math.max(MIN_BOX_ROWS, ...row.cards.map((card) => boxRows(card, stage.lane - 1)));
  const frame = frameAt(row);
  if (height + drawDiagram([], frame, stage, Infinity).length > options.rows) return [];
  const boxes = row.cards.map((card) => {
    const isOwn = card.node === owner;
    const title = `${isOwn ? 'your ' : ''}node ${card.node}`;
    const lines = drawBox(card, {
      columns: stage.lane - 1,
      rows: height,
      unicode: stage.unicode,
      title,
      isIdle: !isOwn,
    });
    return { lines: lines.map((each) => join(line(' '), each)), columns: stage.lane };
  });
  const past = rows.slice(0, -1).flatMap(visibleEvents);
  return [...beside(...boxes), ...drawDiagram(past, frame, stage, options.rows - height)];
}

/** Several events in one line: `node 0: write; push {"a" v1 by 0} 0 to 2, 1 to 2`. */
function listOf(events: readonly RowEvent[], { columns, unicode }: Pick<Stage, 'columns' | 'unicode'>): Line {
  const { right } = strokesOf(unicode);
  const forms = [
    [true, ' to '],
    [true, right],
    [false, ' to '],
    [false, right],
  ] as const;
  const lists = forms.map(([isFull, arrow]) => {
    const labelOf = (event: RowEvent): string => inline(isFull && event.isNamed ? event.label : event.shortLabel);
    const parts = events.map((event, index) => {
      const { from, node, lost } = event;
      const isRepeat = index > 0 && labelOf(events[index - 1]!) === labelOf(event);
      const separator = line(index === 0 ? ' ' : isRepeat ? ', ' : '; ');
      const label = line(labelOf(event), labelStyle(event));
      if (from === undefined) return join(separator, line(`node ${node}: `, arrowStyle(event)), label);
      const route = line(`${from}${arrow}${node}${lost ? ` ${LOST}` : ''}`, arrowStyle(event));
      return isRepeat ? join(separator, route) : join(separator, label, line(' '), route);
    });
    return join(...parts);
  });
  return lists.find((list) => widthOf(list) <= columns) ?? fit(lists.at(-1)!, columns);
}

function centerOf({ nodes, lane }: Stage, node: NodeId): number {
  return nodes.indexOf(node) * lane + Math.floor(lane / 2);
}

/** The cards' bottom border and one more row. The arrow's ends move apart until its label fits between them. */
function drawElbow(shown: Frame['events'][number] | undefined, stage: Stage, border: Line): Line[] {
  const { corners, tee, up } = strokesOf(stage.unicode);
  const sketch = new Sketch(stage.columns, 2, stage.unicode);
  let x = 0;
  for (const { text, style } of border) {
    sketch.text({ x, y: 0 }, text, { style, rank: RANKS.lifeline });
    x += text.length;
  }
  if (shown === undefined) return sketch.lines();
  const { event, progress } = shown;
  if (event.from === undefined) {
    drawLabel(sketch, labelAt(event, progress), centerOf(stage, event.node), 1, labelStyle(event));
    return sketch.lines();
  }
  const [from, to] = [centerOf(stage, event.from), centerOf(stage, event.node)];
  const direction = Math.sign(to - from);
  const missing = Math.ceil((arrowWidth(event) - Math.abs(to - from) - 1) / 2);
  const maxShift = Math.floor(stage.lane / 2) - 2;
  const fits = missing <= maxShift;
  // Otherwise, the ends move together, which leaves the most room beside the arrow.
  const shift = fits ? Math.max(0, missing) : -maxShift;
  const [start, end] = [from - direction * shift, to + direction * shift];
  const pen = { style: arrowStyle(event), rank: RANKS.label };
  drawArrow(sketch, { ...event, label: fits ? event.label : '' }, { start, end, y: 1, progress });
  if (!fits) drawLabelBeside(sketch, event, start, end);
  sketch.text({ x: start, y: 0 }, tee, pen);
  sketch.text({ x: start, y: 1 }, corners[direction > 0 ? 2 : 3]!, pen);
  if (progress >= 1 && !event.lost) {
    sketch.text({ x: end, y: 0 }, up, pen);
    sketch.text({ x: end, y: 1 }, corners[direction > 0 ? 3 : 2]!, pen);
  }
  return sketch.lines();
}

/** A sequence diagram of the latest events that fit. Those of earlier rows are dim. */
function drawDiagram(past: readonly RowEvent[], frame: Frame, stage: Stage, room: number): Line[] {
  const { down } = strokesOf(stage.unicode);
  const shown = [...past.map((event) => ({ event, progress: 1 })), ...frame.events];
  const blocks = shown.map(({ event, progress }, index) => {
    const isPast = index < past.length;
    const [start, end] = [centerOf(stage, event.from ?? event.node), centerOf(stage, event.node)];
    const isInline = event.from === undefined || arrowWidth(event) <= Math.abs(end - start) + 1;
    const sketch = new Sketch(stage.columns, isInline ? 1 : 2, stage.unicode);
    for (let y = 0; y < sketch.rows; y++) {
      for (const node of stage.nodes) {
        sketch.text({ x: centerOf(stage, node), y }, down, { style: 'dim', rank: RANKS.lifeline });
      }
    }
    const round = event.round === (shown[index - 1]?.event.round ?? 0) ? '' : `round ${event.round}`;
    if (round !== '') sketch.text({ x: 1, y: 0 }, round, { style: 'dim', rank: RANKS.lifeline });
    if (event.from === undefined || !isInline) {
      const center = Math.max((start + end) / 2, round.length + 2 + narrow(event.label).length / 2);
      drawLabel(sketch, labelAt(event, progress), center, 0, isPast ? 'dim' : labelStyle(event));
    }
    if (event.from !== undefined) {
      const path = { start, end: end - Math.sign(end - start), y: sketch.rows - 1, progress };
      drawArrow(sketch, { ...event, label: isInline ? event.label : '' }, path, isPast);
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

function arrowWidth({ label, lost }: RowEvent): number {
  return narrow(label).length + ARROW_COLUMNS + (lost ? LOST.length + 2 : 0);
}

function labelStyle({ role }: RowEvent): Style {
  return role === undefined ? 'bold' : symbolOf(role, false).style;
}

function arrowStyle(event: RowEvent): Style {
  return event.lost ? 'dead' : labelStyle(event);
}

function drawArrow(sketch: Sketch, event: RowEvent, { start, end, y, progress }: Path, isPast = false): void {
  const { across, right, left } = strokesOf(sketch.unicode);
  const direction = Math.sign(end - start);
  const pen = { style: isPast ? 'dim' : arrowStyle(event), rank: RANKS.arrow } as const;
  const last = event.lost ? end - direction * (LOST.length + 1) : end;
  const head = start + Math.round((last - start) * progress);
  for (let x = start + direction; direction * (head - x) > 0; x += direction) sketch.text({ x, y }, across, pen);
  if (event.lost && progress >= 1) {
    const cross = lostSymbol(sketch.unicode).text;
    sketch.text({ x: Math.min(last, end), y }, direction > 0 ? `${cross} ${LOST}` : `${LOST} ${cross}`, pen);
  } else {
    sketch.text({ x: head, y }, direction > 0 ? right : left, pen);
  }
  drawLabel(sketch, event.label, (start + last + 1) / 2, y, isPast ? 'dim' : labelStyle(event));
}

/** A local event has no arrow to move, so its label is typed out instead. */
function labelAt({ from, label }: RowEvent, progress: number): string {
  return from === undefined ? label.slice(0, Math.ceil(label.length * progress)).padEnd(label.length) : label;
}

function drawLabel(sketch: Sketch, label: string, center: number, y: number, style: Style): void {
  if (label === '') return;
  const text = ` ${narrow(label)} `;
  const x = Math.max(0, Math.min(Math.round(center - text.length / 2), sketch.columns - text.length));
  sketch.text({ x, y }, text, { style, rank: RANKS.label });
}

/** On the side of the arrow that has more room. */
function drawLabelBeside(sketch: Sketch, event: RowEvent, start: number, end: number): void {
  const [left, right] = [Math.min(start, end), Math.max(start, end)];
  const half = narrow(event.label).length / 2 + 1;
  drawLabel(sketch, event.label, left > sketch.columns - right ? left - half : right + 1 + half, 1, labelStyle(event));
}

/** For a very small area: the caption, below the row's main event and the card that it changed if they fit too. */
function drawInRows(row: Row, caption: readonly Line[], { columns, rows, unicode }: WalkthroughOptions): Line[] {
  const { across, right } = strokesOf(unicode);
  const event = visibleEvents(row).at(-1);
  const { from, node, label = '', lost } = event ?? {};
  const head = lost ? `${lostSymbol(unicode).text} ${LOST}` : right;
  const arrow = event === undefined ? [] : [line(`${across} ${inline(label)} ${across}${head}`, arrowStyle(event))];
  const hasChanged = (id: NodeId | undefined): boolean => id !== undefined && row.cards[id]!.entries.some(isChanged);
  // If the event changes neither node, the sender's state explains its message.
  const subject = hasChanged(node) || from === undefined ? node : from;
  const [present, names] = [true, false].map((showsState) => {
    const draw = (id: NodeId | undefined): Line[] => {
      if (id === undefined) return [];
      const card = { ...row.cards[id]!, timer: undefined };
      return [drawInRow(id === subject && showsState ? onlyChanges(card) : { ...card, entries: [] })];
    };
    return flow([...draw(from), ...arrow, ...draw(node)], columns, ' ');
  }) as [Line[], Line[]];
  const choices = [[...present, ...caption], [...names, ...caption], [...caption], present, names];
  return choices.find((lines) => lines.length > 0 && fitsIn(lines, { columns, rows })) ?? [];
}
