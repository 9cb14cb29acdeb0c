/** Draws nodes, messages and partitions. The scene decides what they are. */
import type { NodeId } from '../../../gossip/types.ts';
import type { Flight } from '../../../recording/recording.ts';
import type { Role } from '../../../recording/views/roles.ts';
import type { Link, SceneMessage } from '../../../recording/views/view.ts';
import type { Size } from '../../../platform/text/line.ts';
import type { Pen, Point, Sketch } from '../../../terminal/sketch.ts';
import { badgeOf, lostSymbol, narrow, nodeSymbol, symbolOf, type Tag } from '../../../view/glyphs.ts';
import type { Placement } from '../../../recording/views/placement.ts';
import { isMarked, labelsOf } from './placement.ts';
import type { Geometry } from './geometry.ts';
import type { MovingMessage } from '../../../recording/story/spotlight.ts';

const RANKS = { faint: 1, trail: 2, line: 3, partition: 4, text: 5, head: 6, label: 7, node: 8 } as const;
/** The solid part behind a moving message, as a share of its path and in dots at least. */
const TAIL = { share: 0.45, dots: 8 };
const FAINT_TAIL_DOTS = 14;
/** How far a badge follows behind the arrowhead. */
const BADGE_DOTS = 5;
/** One message for this many cells. More would merge into a blot. */
const CELLS_PER_MESSAGE = 24;
const CELLS_PER_FAINT_MESSAGE = 30;
/** News changes a node, which looks odd without its message. Other messages count several times. */
const ROUTINE_COST = 3;
const CELLS_PER_LINK = 120;
const LABEL_EVERY = 5;
/** A label moves sideways by these columns until it is clear of the others. */
const LABEL_SHIFTS = [0, -1, 1, -2, 2, -3, 3];

/** A busy round shows only some of its messages: those of the selected node, and evenly spaced threads of the rest. */
export function sampleMessages(messages: readonly SceneMessage[], { columns, rows }: Size): SceneMessage[] {
  const sample = (group: readonly SceneMessage[], cellsEach: number): SceneMessage[] => {
    const threads = [...new Set(group.map(({ thread }) => thread))];
    const isPlainNews = ({ flight, role }: SceneMessage): boolean => flight.news.length > 0 && role !== 'sync';
    const cost = group.reduce((sum, message) => sum + (isPlainNews(message) ? 1 : ROUTINE_COST), 0);
    const kept = new Set(evenlySpaced(threads, Math.ceil((threads.length * columns * rows) / (cellsEach * cost))));
    return group.filter(({ thread }) => kept.has(thread));
  };
  const others = messages.filter(({ isSelected }) => !isSelected);
  const [faint, bright] = [others.filter(({ isFaint }) => isFaint), others.filter(({ isFaint }) => !isFaint)];
  const selected = messages.filter(({ isSelected }) => isSelected);
  return [...sample(faint, CELLS_PER_FAINT_MESSAGE), ...sample(bright, CELLS_PER_MESSAGE), ...selected];
}

/** A message that has arrived stays, so that the round's last frame shows all of them. */
export function drawMessage(sketch: Sketch, geometry: Geometry, message: MovingMessage): void {
  const { flight, role, isFaint, progress } = message;
  if (progress <= 0 || flight.from === flight.to) return;
  const points = geometry.path(flight.from, flight.to);
  const head = Math.round(Math.min(1, progress) * endOf(points, flight, geometry));
  const { style } = symbolOf(role, sketch.unicode);
  const isLost = progress >= 1 && flight.outcome === 'lost';
  if (isFaint) {
    const pen: Pen = { style: 'faint', rank: RANKS.faint, spacing: 2 };
    sketch.stroke(points, Math.max(0, head - FAINT_TAIL_DOTS), head + 1, pen);
    if (isLost) sketch.text(points[head]!, lostSymbol(sketch.unicode).text, pen);
    return;
  }
  // ASCII has no lighter stroke, so there the whole line is solid.
  const length = Math.max(TAIL.dots, Math.round(TAIL.share * points.length));
  const tail = progress >= 1 || !sketch.unicode ? 0 : Math.max(0, head - length);
  sketch.stroke(points, 0, tail, { style, rank: RANKS.trail, spacing: 3 });
  sketch.stroke(points, tail, head + 1, { style, rank: RANKS.line });
  if (message.isLabeled === true)
    drawMessageLabel(sketch, geometry, points.slice(0, endOf(points, flight, geometry) + 1), message);
  const badge = message.isLabeled === true ? undefined : badgeOf(message, sketch.unicode);
  if (badge !== undefined)
    sketch.text(points[Math.max(head >> 1, head - BADGE_DOTS)]!, badge, { style, rank: RANKS.text });
  if (!isLost) return sketch.arrowhead(points, head, { style, rank: RANKS.head });
  const cross = lostSymbol(sketch.unicode);
  sketch.text(points[head]!, cross.text, { style: cross.style, rank: RANKS.label });
}

/** Near the middle of the path, where it covers no node and as little of the line as possible. */
function drawMessageLabel(
  sketch: Sketch,
  { places }: Geometry,
  path: readonly Point[],
  { label, role }: MovingMessage,
): void {
  const text = ` ${narrow(label)} `;
  const middle = path[Math.floor(path.length / 2)]!;
  const lowest = Math.max(...places.map(({ y }) => Math.floor(y))) - 1;
  let best = { at: middle, cost: Infinity };
  for (let y = Math.max(0, Math.floor(middle.y) - 2); y <= Math.min(lowest, middle.y + 2); y++) {
    const inRow = (points: readonly Point[]): Point[] => points.filter((point) => Math.floor(point.y) === y);
    const [nodes, dots] = [inRow(places), inRow(path)];
    for (let x = 0; x + text.length <= sketch.columns; x++) {
      const isCovered = (point: Point): boolean => point.x >= x && point.x < x + text.length;
      const distance = Math.abs(x + text.length / 2 - middle.x) + 3 * Math.abs(y + 0.5 - middle.y);
      const cost = distance + 2 * dots.filter(isCovered).length;
      if (cost < best.cost && !nodes.some(isCovered)) best = { at: { x, y }, cost };
    }
  }
  sketch.text(best.at, text, { style: symbolOf(role, sketch.unicode).style, rank: RANKS.text });
}

/** The index of the point where a message ends: beside its receiver, or where it is lost. */
function endOf(
  points: readonly Point[],
  { to, loss }: Pick<Flight, 'to' | 'loss'>,
  { places, divider }: Geometry,
): number {
  const target = places[to]!;
  const clearOf = (distance: number): number =>
    Math.max(
      0,
      points.findLastIndex(({ x, y }) => Math.abs(x - target.x) > 2 * distance || Math.abs(y - target.y) > distance),
    );
  if (loss === undefined) return clearOf(0.5);
  if (loss === 'crash' || loss === 'rejected') return clearOf(1.2);
  const atDivider = loss === 'cut' ? points.findIndex(({ x }) => Math.floor(x) === divider) : -1;
  return atDivider === -1 ? Math.floor(points.length / 2) : atDivider;
}

/** Evenly spaced links, as many as stay apart in an area. */
export function sampleLinks(links: readonly Link[], { columns, rows }: Size): Link[] {
  return evenlySpaced(links, Math.ceil((columns * rows) / CELLS_PER_LINK));
}

function evenlySpaced<T>(items: readonly T[], most: number): T[] {
  const count = Math.min(items.length, most);
  return Array.from({ length: count }, (_, i) => items[Math.floor((i * items.length) / count)]!);
}

export function drawLinks(sketch: Sketch, geometry: Geometry, links: readonly Link[], hasHeads: boolean): void {
  for (const { from, to, role } of links) {
    if (from === undefined) continue;
    const points = geometry.path(from, to);
    const { style } = symbolOf(role, sketch.unicode);
    sketch.stroke(points, 0, points.length, { style, rank: RANKS.line });
    if (hasHeads)
      sketch.arrowhead(points, endOf(points, { to, loss: undefined }, geometry), { style, rank: RANKS.head });
  }
}

/** A healed partition is only a trace of the line. */
export function drawPartition(sketch: Sketch, { divider, rows }: Geometry, isHealed: boolean): void {
  if (divider === undefined) return;
  const text = isHealed ? (sketch.unicode ? '╎' : ':') : sketch.unicode ? '╏' : '|';
  const pen: Pen = isHealed ? { style: 'plain', rank: RANKS.trail } : { style: 'dead', rank: RANKS.partition };
  for (let y = 0; y < rows; y++) sketch.text({ x: divider, y }, text, pen);
}

export interface NodeMarks {
  readonly selected: NodeId | undefined;
  /** Always labeled. */
  readonly subject: NodeId | undefined;
  /** The nodes that the caption names. While there are any, the others have no numbers. */
  readonly named?: readonly NodeId[] | undefined;
  /** The nodes have been moved from their usual order, so a few numbers would mislead. */
  readonly isReordered: boolean;
  readonly placement: Placement;
  /** What each node holds, to print beside it where there is room. */
  readonly values?: readonly (Tag | undefined)[] | undefined;
}

export function drawNodes(sketch: Sketch, geometry: Geometry, roles: readonly Role[], marks: NodeMarks): void {
  const { places, labelsAll } = geometry;
  const { named = [], subject, selected, placement } = marks;
  const pointedOut = [...new Set([selected, ...named, subject])].filter((node) => node !== undefined);
  const taken = places.map((at) => ({ at, width: 1, margin: 0 }));
  const isFree = (at: Point, width: number): boolean =>
    at.x >= 0 &&
    Math.floor(at.x) + width <= geometry.columns &&
    taken.every((other) => {
      const distance = Math.floor(at.x) - Math.floor(other.at.x);
      return other.at.y !== at.y || distance >= other.width + other.margin || -distance >= width + other.margin;
    });
  const insideOf = (node: NodeId): Point => {
    const { x, y } = places[node]!;
    return { x, y: y < geometry.rows / 2 ? y + 1 : y - 1 };
  };
  for (const node of pointedOut) {
    // Brackets show the selection without color.
    const name = labelsOf(placement, node)[0]!;
    const text = node === selected ? `[${name}]` : name;
    const at = [geometry.label(node, text.length), insideOf(node)]
      .flatMap((start) =>
        start === undefined ? [] : LABEL_SHIFTS.map((shift) => ({ x: start.x + shift, y: start.y })),
      )
      .find((each) => isFree(each, text.length));
    if (at === undefined) continue;
    taken.push({ at, width: text.length, margin: 1 });
    sketch.text(at, text, { style: named.includes(node) ? 'marked' : 'bold', rank: RANKS.label });
  }
  roles.forEach((role, node) => {
    const { text, style } = nodeSymbol(role, sketch.unicode);
    sketch.text(places[node]!, text, {
      style: style === 'plain' && named.includes(node) ? 'bold' : style,
      rank: RANKS.node,
    });
    const isMilestone = node % LABEL_EVERY === 0 && !marks.isReordered;
    if (pointedOut.includes(node)) return;
    const hasNumber = named.length === 0 && (labelsAll || isMilestone);
    for (const label of labelsOf(placement, node).slice(hasNumber ? 0 : 1)) {
      const needsPlace = isMarked(placement, node) && !label.includes(String(node));
      const at = geometry.label(node, label.length) ?? (needsPlace ? insideOf(node) : undefined);
      if (at === undefined || !isFree(at, label.length)) continue;
      taken.push({ at, width: label.length, margin: Math.sign(placement.zones.length) });
      return sketch.text(at, label, { style: isMarked(placement, node) ? 'bold' : 'dim', rank: RANKS.label });
    }
  });
  const { divider = -1 } = geometry;
  marks.values?.forEach((value, node) => {
    if (value === undefined) return;
    const { x, y } = places[node]!;
    const onRight = places.filter((other) => other.y === y && other.x > x).map((other) => other.x);
    // The last node of a row gets no more room than the others, so that equal updates look equal.
    const neighbor = Math.min(...onRight, x + (geometry.spacing ?? Infinity));
    for (const text of value.texts) {
      const width = text.length;
      const sides = x < divider && x + width >= divider ? [x - width, x + 1] : [x + 1, x - width];
      const starts = geometry.isRow === true ? [x + 1, x + 2, x + 4] : sides;
      const start = starts.find((left) => left + width < neighbor && isFree({ x: left, y }, width));
      if (start === undefined) continue;
      taken.push({ at: { x: start, y }, width, margin: 0 });
      return sketch.text({ x: start, y }, text, { style: value.style, rank: RANKS.label });
    }
  });
}

export function drawAxis(sketch: Sketch, axis: ReadonlyMap<number, number>): void {
  const pen = { style: 'dim', rank: RANKS.label } as const;
  for (const [y, round] of axis) sketch.text({ x: 0, y }, String(round).padStart(3), pen);
  sketch.text({ x: 1, y: 0 }, 'round', pen);
}
