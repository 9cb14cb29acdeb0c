/** Places the members, their names and their arrows, so that no two names overlap. Lengths are in pixels. */
import type { Point, Size } from '../../../canvas/runs.ts';
import type { NodeId } from '../../../../src/gossip/types.ts';
import type { Arrow, Mark, Picture } from '../view-types.ts';

/** A larger half of the class is drawn in columns instead of an arc. */
const MAX_ROWS = 21;
/** In font sizes: from a dot's center to its name, the height of a row, and the least for an arrow or a name. */
const NAME_OFFSET = 0.85;
const ROW_HEIGHT = 1.3;
const MIN_ARROW = 2;
const MIN_NAME = 5.5;
/** As fractions of the picture's height. Before the font gets smaller than this, long names are cut short. */
const MAX_FONT = 0.055;
const MIN_FONT = 0.026;

/** The point is the center of the dot. */
export interface Place extends Point {
  readonly nameWidth: number;
  readonly isNameLeft?: boolean;
  /** Where its arrows start, which is past the longest name in its column. */
  readonly exit?: number;
}

export interface ClassLayout {
  readonly fontSize: number;
  readonly places: ReadonlyMap<NodeId, Place>;
}

/** The width of a member's name, in font sizes. */
type WidthOf = (mark: Mark) => number;

export function layOutClass(picture: Picture, size: Size, widthOf: WidthOf): ClassLayout {
  return picture.arrows === undefined ? layOutHalves(picture, size, widthOf) : layOutTree(picture, size, widthOf);
}

/** The end of a name that is next to its dot. */
export function nameEdge({ x, isNameLeft }: Place, fontSize: number): number {
  return x + (isNameLeft ? -NAME_OFFSET : NAME_OFFSET) * fontSize;
}

/** An arrow runs level from the end of the sender's name to its column's exit, and from there to the target's dot. */
export function arrowPath({ from, to }: Arrow, { places, fontSize }: ClassLayout): [Point, Point, Point] {
  const [sender, target] = [places.get(from)!, places.get(to)!];
  return [
    { x: nameEdge(sender, fontSize) + sender.nameWidth, y: sender.y },
    { x: sender.exit ?? sender.x, y: sender.y },
    { x: target.x - NAME_OFFSET * fontSize, y: target.y },
  ];
}

function layOutHalves({ columns: halves }: Picture, { width, height }: Size, widthOf: WidthOf): ClassLayout {
  const largest = Math.max(1, ...halves.map(({ length }) => length));
  const lanes = Math.ceil(largest / MAX_ROWS);
  const rows = Math.ceil(largest / lanes);
  const laneWidth = width / 2 / lanes;
  const fontSize = Math.min(MAX_FONT * height, height / rows / ROW_HEIGHT, laneWidth / (lanes === 1 ? 19 : 10));
  const places = new Map<NodeId, Place>();
  for (const [side, marks] of halves.entries()) {
    for (const [index, mark] of marks.entries()) {
      const share = lanes === 1 ? (index + 0.5) / marks.length : ((index % rows) + 0.5) / rows;
      const bulge = Math.min(height / 2, width / 4) * Math.sqrt(1 - (2 * share - 1) ** 2);
      const distance = lanes === 1 ? bulge : fontSize + Math.floor(index / rows) * laneWidth;
      const room = (lanes === 1 ? laneWidth - bulge : laneWidth) - 2 * fontSize;
      const x = width / 2 + (side === 0 ? -distance : distance);
      places.set(mark.id, {
        x,
        y: share * height,
        nameWidth: Math.min(room, widthOf(mark) * fontSize),
        isNameLeft: side === 0,
      });
    }
  }
  return { fontSize, places };
}

function layOutTree({ columns: all, arrows }: Picture, { width, height }: Size, widthOf: WidthOf): ClassLayout {
  const columns = all.filter(({ length }) => length > 0);
  const longest = columns.map((marks) => Math.max(...marks.map(widthOf)));
  const spanOf = (limit: number): number =>
    longest.reduce((sum, each) => sum + Math.min(each, limit) + 2 * NAME_OFFSET + MIN_ARROW, -MIN_ARROW);
  let limit = Math.max(...longest);
  while (limit > MIN_NAME && width / spanOf(limit) < MIN_FONT * height) limit -= 0.5;
  const rows = Math.max(...columns.map(({ length }) => length));
  const fontSize = Math.min(MAX_FONT * height, height / rows / ROW_HEIGHT, width / spanOf(limit));
  const slack = (width - spanOf(limit) * fontSize) / columns.length;
  // A direct ping runs through the middle of the proxies' column, so that column needs an even number of rows.
  const hasDirectPing = arrows!.some(({ kind }) => kind === 'lost') && columns.length > 2;
  const places = new Map<NodeId, Place>();
  let x = slack / 2 + NAME_OFFSET * fontSize;
  for (const [column, marks] of columns.entries()) {
    const exit = x + (NAME_OFFSET + Math.min(longest[column]!, limit)) * fontSize;
    const slots = marks.length + (hasDirectPing && column === 1 ? marks.length % 2 : 0);
    for (const [row, mark] of marks.entries()) {
      places.set(mark.id, {
        x,
        y: ((row + 0.5) / slots) * height,
        nameWidth: Math.min(widthOf(mark), limit) * fontSize,
        exit,
      });
    }
    x = exit + (MIN_ARROW + NAME_OFFSET) * fontSize + slack;
  }
  return { fontSize, places };
}
