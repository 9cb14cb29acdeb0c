/** Where the nodes are, and which way a message takes between two of them. */
import type { NodeId } from '../../../gossip/types.ts';
import type { ViewName } from '../../../recording/recording.ts';
import type { Size } from '../../../platform/text/line.ts';
import { traceCurve, type Point } from '../../../terminal/sketch.ts';

/** No usual window has room for more nodes, so their messages are not recorded. */
const MAX_NODES = 200;
/** The applications' views are about data that their messages do not reveal. */
const NETWORK_VIEWS: readonly ViewName[] = ['calls', 'rumor', 'values', 'beliefs', 'members', 'replicas'];

export const MIN_RING_ROWS = 13;
/** A lower ring puts no numbers above or below itself. */
const ROWS_FOR_MARGIN = 24;
/** The room for a node's number beside the ring. */
const LABEL_COLUMNS = 4;
/** A cell is about twice as high as it is wide. A low ring is stretched, to keep its nodes apart. */
const CELL_ASPECT = 2.1;
const MIN_RING_RADIUS = 19;
const MAX_ROW_SPACING = 9;
/** In rows. A flatter arc between neighbors would hide behind its arrowhead. */
const MIN_ARC_HEIGHT = 1.4;

export interface Geometry extends Size {
  /** The middle of each node's cell. */
  readonly places: readonly Point[];
  /** The points from one node to the other, one dot apart. */
  path(from: NodeId, to: NodeId): readonly Point[];
  /** Where a label of this width starts, if the node can have one. */
  label(node: NodeId, width: number): Point | undefined;
  /** Every node has room for its number. Otherwise, only some do. */
  readonly labelsAll: boolean;
  /** The nodes are in one row, so text on the left of a node would seem to belong to its neighbor. */
  readonly isRow?: boolean;
  /** The columns per node in that row. */
  readonly spacing?: number;
  /** The column between the first `split` nodes of the order and the rest. */
  readonly divider?: number;
}

/** The order of the nodes. A partition runs between the first `split` of them and the rest. */
export interface Seating {
  readonly order: readonly NodeId[];
  readonly split: number;
}

export function drawsNetwork(view: ViewName, nodes: number): boolean {
  return nodes <= MAX_NODES && NETWORK_VIEWS.includes(view);
}

/** In the order of their IDs, except that each side of a partition stays together. */
export function seatingOf(nodes: number, side: readonly NodeId[] | undefined): Seating {
  const ids = Array.from({ length: nodes }, (_, id) => id);
  if (side === undefined) return { order: ids, split: Math.floor(nodes / 2) };
  const members = new Set(side);
  const first = ids.filter((id) => members.has(id) === members.has(0));
  const rest = ids.filter((id) => members.has(id) !== members.has(0));
  return { order: [...first, ...rest], split: first.length };
}

/** The size of the largest ring in `room`, or undefined if the nodes would touch. */
export function ringSize(nodes: number, room: Size): Size | undefined {
  for (let rows = room.rows; rows >= MIN_RING_ROWS; rows--) {
    const radius = radiusOf(rows);
    const columns = 2 * (radius.x + LABEL_COLUMNS) + 1;
    if (columns > room.columns) continue;
    return Math.PI * (radius.x + 2 * radius.y) >= 2.2 * nodes ? { columns, rows } : undefined;
  }
  return undefined;
}

function radiusOf(rows: number): Point {
  // Reaching a little beyond the middle of the outer rows puts more nodes in them, which looks rounder.
  const y = (rows - 1) / 2 - (rows >= ROWS_FOR_MARGIN ? 1 : 0) + 0.1;
  return { x: Math.max(MIN_RING_RADIUS, Math.round(y * CELL_ASPECT)), y };
}

/** Clockwise, and turned so that a partition is a vertical line. */
export function ring({ order, split }: Seating, size: Size): Geometry {
  const radius = radiusOf(size.rows);
  const center = { x: size.columns / 2, y: size.rows / 2 };
  const step = (2 * Math.PI) / order.length;
  const start = Math.PI / 2 - (split * step) / 2;
  // On a stretched ring, equal angles would crowd the sides. This correction spaces the nodes evenly.
  const stretch = (radius.x - 2 * radius.y) / (radius.x + 2 * radius.y);
  const angleAt = (seat: number): number => start + seat * step - (stretch / 2) * Math.sin(2 * (start + seat * step));
  const angles: number[] = [];
  const places: Point[] = [];
  const labelsAll = order.length <= size.rows * 1.3;
  const taken = new Set<string>();
  order.forEach((node, seat) => {
    angles[node] = angleAt(seat + 0.5);
    places[node] = nearestFreeCell(center, radius, angles[node], taken);
  });
  return {
    ...size,
    places,
    labelsAll,
    divider: Math.floor(center.x + radius.x * Math.sin(angleAt(0))),
    path: cached((from, to) => {
      const [a, b] = [places[from]!, places[to]!];
      // A chord between neighbors bends inward, to clear the nodes between them. A reply bends the other way.
      const half = (angles[from]! - angles[to]!) / 2;
      const pull = 0.55 * Math.abs(Math.cos(half)) * Math.abs(Math.sin(half)) ** 0.4;
      const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
      const control = {
        x: middle.x + pull * (center.x - middle.x) + 0.12 * (b.y - a.y),
        y: middle.y + pull * (center.y - middle.y) - 0.03 * (b.x - a.x),
      };
      return traceCurve(a, control, b);
    }),
    label(node, width) {
      const { x, y } = places[node]!;
      const [across, up] = [Math.sin(angles[node]!), Math.cos(angles[node]!)];
      const beside = { x: across > 0 ? x + 2 : x - width - 1, y };
      if (Math.abs(across) > 0.55) return beside;
      const row = y - Math.sign(up);
      if (row > 0 && row < size.rows) return { x: across > 0 ? x : x - width + 1, y: row };
      return labelsAll ? beside : undefined;
    },
  };
}

/** Weighs the distance from the ellipse extra, because a ragged outline is the more visible error. */
function nearestFreeCell(center: Point, radius: Point, angle: number, taken: Set<string>): Point {
  const exact = { x: center.x + radius.x * Math.sin(angle), y: center.y - radius.y * Math.cos(angle) };
  let best = { cell: exact, cost: Infinity };
  for (let row = Math.floor(exact.y) - 1; row <= exact.y + 1; row++) {
    for (let column = Math.floor(exact.x) - 2; column <= exact.x + 2; column++) {
      const cell = { x: column + 0.5, y: row + 0.5 };
      if (taken.has(`${cell.x} ${cell.y}`) || Math.abs(cell.y - center.y) > radius.y) continue;
      const offRing = (Math.hypot((cell.x - center.x) / radius.x, (cell.y - center.y) / radius.y) - 1) * radius.x;
      const touches = taken.has(`${cell.x - 1} ${cell.y}`) || taken.has(`${cell.x + 1} ${cell.y}`);
      const cost = 0.7 * offRing ** 2 + (cell.x - exact.x) ** 2 + (2 * (cell.y - exact.y)) ** 2 + (touches ? 3 : 0);
      if (cost < best.cost) best = { cell, cost };
    }
  }
  taken.add(`${best.cell.x} ${best.cell.y}`);
  return best.cell;
}

/** The columns per node in one row, or 0 if they do not fit. */
export function rowSpacing(nodes: number, columns: number): number {
  return Math.min(MAX_ROW_SPACING, Math.floor((columns - 2) / Math.max(1, nodes - 1)));
}

/** One row of nodes below arcs. `hasLabels` keeps a row for their numbers, and `hasTags` room for their values. */
export function arcs({ order, split }: Seating, size: Size, hasLabels: boolean, hasTags = false): Geometry {
  const spacing = rowSpacing(order.length, size.columns);
  const height = size.rows - (hasLabels ? 2 : 1);
  const width = spacing * (order.length - 1);
  const places: Point[] = [];
  order.forEach((node, seat) => (places[node] = { x: 1.5 + seat * spacing, y: height + 0.5 }));
  return {
    ...size,
    places,
    labelsAll: spacing >= 3,
    isRow: true,
    spacing,
    divider: Math.floor(1.5 + split * spacing - Math.min(spacing / 2, hasTags ? 2 : Infinity)),
    path: cached((from, to) => {
      const [a, b] = [places[from]!, places[to]!];
      // Longer arcs are higher, so they nest. A reply flies lower than the message that it answers.
      const share = (Math.abs(a.x - b.x) / width) ** 0.6 * (a.x < b.x ? 1 : 0.85);
      const lift = Math.min(height - 0.1, Math.max(MIN_ARC_HEIGHT, share * (height + 1)));
      const foot = height - 0.1;
      return traceCurve({ x: a.x, y: foot }, { x: (a.x + b.x) / 2, y: foot - 2 * lift }, { x: b.x, y: foot });
    }),
    label(node, labelWidth) {
      const { x, y } = places[node]!;
      if (hasLabels) return { x: Math.min(x, size.columns - labelWidth), y: y + 1 };
      return spacing > labelWidth + 1 ? { x: x + 1, y } : undefined;
    },
  };
}

export function cached(path: Geometry['path']): Geometry['path'] {
  const paths = new Map<number, readonly Point[]>();
  return (from, to) => {
    const key = from * MAX_NODES + to;
    if (!paths.has(key)) paths.set(key, path(from, to));
    return paths.get(key)!;
  };
}
