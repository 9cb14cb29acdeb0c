/** Puts each label next to its arrow or node, where it covers nothing else. */
import type { Row, RowEvent } from '../../../src/recording/walkthrough.ts';
import type { Point } from '../run/place.ts';
import { labeledEvents, labelText } from './labels.ts';
import { LINE_HEIGHT, pointOn, RADIUS, textWidth, type Box, type Line, type SceneLayout } from './layout.ts';

export interface Label extends Box {
  readonly lines: readonly string[];
  /** The leader line, which connects the arrow or node to its label. */
  readonly leader: Line;
}

interface Candidate extends Label {
  readonly cost: number;
}

const PADDING = { width: 18, height: 5 };
/** The sides of the squares that labels keep clear of. A node's includes its timer. */
const CLEAR = { node: 2 * RADIUS + 14, arrowhead: 18, line: 6 };
/** Where a leader line may start, as fractions of the arrow. */
const FRACTIONS = [0.5, 0.35, 0.65, 0.2, 0.8, 0.05];
/** Distances between a label and its anchor. */
const GAPS = [8, 18, 32, 50];
/** The eight compass directions. */
const DIRECTIONS = [0, -1, 1].flatMap((x) => [0, -1, 1].map((y) => ({ x, y }))).slice(1);
/** A label wraps before a brace or parenthesis, or after a comma, "returns" or "on", but not within parentheses. */
const LINE_BREAK = / (?=[{(])|(?<=,|returns| on) (?![^(]*\))/;
/** How bad each flaw is, compared with one unit of distance between a label and its arrow. */
const COST = { covering: 1000, crossing: 300, crowded: 25, extraLine: 22, offCenter: 30, diagonal: 4 };

export function placeLabels(row: Row, layout: SceneLayout): Map<RowEvent, Label> {
  const events = labeledEvents(row);
  const candidates = new Map(events.map((event) => [event, candidatesFor(event, row, layout)]));
  // An early label may take the only good place of a later one, so each label gets a turn at choosing first.
  const attempts = events.map((_, first) => {
    const labels = new Map<RowEvent, Candidate>();
    for (const event of [...events.slice(first), ...events.slice(0, first)]) {
      labels.set(event, bestOf(candidates.get(event)!, [...labels.values()]));
    }
    return { labels, cost: [...labels.values()].reduce((sum, { cost }) => sum + cost, 0) };
  });
  return attempts.sort(byCost)[0]?.labels ?? new Map();
}

/** The cheapest of the sorted candidates, counting its conflicts with the labels that are already placed. */
function bestOf(candidates: readonly Candidate[], placed: readonly Label[]): Candidate {
  let best = { ...candidates[0]!, cost: Infinity };
  for (const label of candidates) {
    if (label.cost >= best.cost) break;
    const covered = placed.filter((other) => overlaps(label, other, 3));
    const crossed = placed.filter((other) => crosses(label.leader, other) || crosses(other.leader, label));
    const cost = label.cost + COST.covering * covered.length + COST.crossing * crossed.length;
    if (cost < best.cost) best = { ...label, cost };
  }
  return best;
}

/** Every place for an event's label, cheapest first, counting its conflicts with nodes, cards and arrows. */
function candidatesFor(event: RowEvent, row: Row, layout: SceneLayout): Candidate[] {
  const messages = row.events.filter(({ from }) => from !== undefined);
  const arrows = messages.map((message) => layout.arrowOf(message, row));
  const otherArrows = arrows.filter((_, index) => messages[index] !== event);
  const cards = row.cards.map(({ node }) => layout.cardOf(node, row));
  const nodes = row.cards.map(({ node }) => squareAt(layout.centerOf(node, row), CLEAR.node));
  const obstacles = [...cards, ...nodes, ...arrows.map(({ end }) => squareAt(end, CLEAR.arrowhead))];

  const conflictsOf = (label: Label): number => {
    const covered =
      obstacles.filter((box) => overlaps(label, box)).length +
      arrows.filter((arrow) => crosses(arrow, label, CLEAR.line / 2)).length;
    if (covered > 0) return COST.covering * covered;
    const start = squareAt(label.leader.start, 2 * CLEAR.line);
    if (otherArrows.some((arrow) => intersects(arrow, label.leader) || crosses(arrow, start))) return COST.crossing;
    if (cards.some((card) => crosses(label.leader, card))) return COST.crossing;
    const isNearArrow = otherArrows.some((arrow) => crosses(arrow, label, 2 * CLEAR.line));
    return isNearArrow || cards.some((card) => overlaps(label, card, CLEAR.line)) ? COST.crowded : 0;
  };
  const anchors = anchorsOf(event, row, layout);
  return wrappingsOf(labelText(event, row))
    .flatMap((lines) => anchors.flatMap((anchor) => placesAround(anchor, lines, layout)))
    .map((label) => ({ ...label, cost: label.cost + conflictsOf(label) }))
    .sort(byCost);
}

/** What a label can attach to: a point of its arrow, or its node. */
interface Anchor extends Point {
  readonly radius: number;
  readonly cost: number;
}

function anchorsOf(event: RowEvent, row: Row, layout: SceneLayout): Anchor[] {
  if (event.from === undefined) return [{ ...layout.centerOf(event.node, row), radius: RADIUS + 2, cost: 0 }];
  const arrow = layout.arrowOf(event, row);
  // The label of a lost message belongs near the cross at its end.
  const ideal = event.lost ? 0.65 : 0.5;
  return FRACTIONS.map((at) => ({ ...pointOn(arrow, at), radius: 0, cost: COST.offCenter * Math.abs(at - ideal) }));
}

function placesAround(anchor: Anchor, lines: readonly string[], { size }: SceneLayout): Candidate[] {
  const width = Math.max(...lines.map(textWidth)) + PADDING.width;
  const height = lines.length * LINE_HEIGHT + PADDING.height;
  const lineCost = width > size.width ? Infinity : COST.extraLine * (lines.length - 1);
  return DIRECTIONS.flatMap((direction) =>
    GAPS.map((gap) => {
      const offset = (anchor.radius + gap) / Math.hypot(direction.x, direction.y);
      const x = clamp(anchor.x + direction.x * (offset + width / 2), size.width / 2, size.width - width);
      const y = clamp(anchor.y + direction.y * (offset + height / 2), size.height / 2, size.height - height);
      // The leader line ends just inside the label, so that it also meets a rounded corner.
      const end = { x: clamp(anchor.x, x, width - 10), y: clamp(anchor.y, y, height - 10) };
      const distance = Math.hypot(end.x - anchor.x, end.y - anchor.y);
      const cost = anchor.cost + lineCost + distance + (direction.x * direction.y === 0 ? 0 : COST.diagonal);
      return { x, y, width, height, lines, leader: { start: anchor, end }, cost };
    }),
  );
}

/** The text on every possible number of lines. Joining the shortest neighbors keeps the lines even. */
function wrappingsOf(text: string): string[][] {
  let lines = text.split(LINE_BREAK);
  const wrappings = [lines];
  while (lines.length > 1) {
    const joined = lines.slice(1).map((line, index) => `${lines[index]} ${line}`);
    const shortest = joined.reduce((a, b) => (b.length < a.length ? b : a));
    lines = lines.toSpliced(joined.indexOf(shortest), 2, shortest);
    wrappings.push(lines);
  }
  return wrappings;
}

function byCost(a: { cost: number }, b: { cost: number }): number {
  return a.cost - b.cost;
}

/** The nearest value in the range that has this center and length. */
function clamp(value: number, center: number, length: number): number {
  return Math.max(center - length / 2, Math.min(value, center + length / 2));
}

function squareAt({ x, y }: Point, side: number): Box {
  return { x, y, width: side, height: side };
}

function overlaps(a: Box, b: Box, margin = 0): boolean {
  const gapX = Math.abs(a.x - b.x) - (a.width + b.width) / 2;
  const gapY = Math.abs(a.y - b.y) - (a.height + b.height) / 2;
  return gapX < margin && gapY < margin;
}

/** A line crosses a box if its bounds overlap the box, and the box has corners on both sides of it. */
function crosses(line: Line, box: Box, margin = 0): boolean {
  const { x, y } = pointOn(line, 0.5);
  const width = Math.abs(line.end.x - line.start.x);
  const height = Math.abs(line.end.y - line.start.y);
  const reach = width * (box.height / 2 + margin) + height * (box.width / 2 + margin);
  return overlaps({ x, y, width, height }, box, margin) && Math.abs(sideOf(line, box)) < reach;
}

function intersects(a: Line, b: Line): boolean {
  return sideOf(a, b.start) * sideOf(a, b.end) < 0 && sideOf(b, a.start) * sideOf(b, a.end) < 0;
}

/** The cross product, whose sign says on which side of the line the point is. */
function sideOf({ start, end }: Line, { x, y }: Point): number {
  return (end.x - start.x) * (y - start.y) - (end.y - start.y) * (x - start.x);
}
