/** Lays out who told whom, so that no two links cross. */
import type { NodeId } from '../../../gossip/types.ts';
import type { Link } from '../../../recording/views/view.ts';
import type { Size } from '../../../platform/text/line.ts';
import { traceCurve, type Point } from '../../../terminal/sketch.ts';
import { cached, type Geometry } from './geometry.ts';

const AXIS_COLUMNS = 7;
const MAX_SPACING = 8;
const MAX_STRIDE = 5;

export interface Tree extends Geometry {
  /** The round that each row stands for. */
  readonly axis: ReadonlyMap<number, number>;
}

/** Rounds run from top to bottom. Returns undefined if the tree does not fit. */
export function tree(nodes: number, links: readonly Link[], size: Size): Tree | undefined {
  const children = childrenOf(links);
  const slots = new Map<NodeId, number>();
  let leaves = 0;
  // The earliest children go outermost, because their links pass above the later ones.
  const place = (node: NodeId): void => {
    const earlier = [...(children.get(node) ?? [])];
    const last = earlier.pop();
    const isLeft = (index: number): boolean => (index + node) % 2 === 0;
    earlier.filter((_, index) => isLeft(index)).forEach(place);
    if (last === undefined) {
      slots.set(node, leaves++);
    } else {
      place(last);
      slots.set(node, slots.get(last)!);
    }
    earlier
      .filter((_, index) => !isLeft(index))
      .reverse()
      .forEach(place);
  };
  children.get(undefined)?.forEach(place);

  const others = unreached(nodes, links);
  const levels = levelsOf(links);
  const depth = Math.max(1, ...levels.values());
  const spare = Math.ceil(others.length / size.rows);
  const spacing = Math.min(MAX_SPACING, (size.columns - AXIS_COLUMNS - 1) / (leaves + spare));
  if (spacing < 1 || depth >= size.rows) return undefined;

  const stride = Math.min(MAX_STRIDE, (size.rows - 1) / depth);
  const rowOf = (node: NodeId): number => Math.round(levels.get(node)! * stride);
  const at = (slot: number, row: number): Point => ({
    x: AXIS_COLUMNS + Math.round(slot * spacing) + 0.5,
    y: row + 0.5,
  });
  const places: Point[] = [];
  const axis = new Map<number, number>();
  for (const { from, to, round } of links) {
    places[to] = at(slots.get(to)!, rowOf(to));
    if (from !== undefined) axis.set(rowOf(to), round);
  }
  others.forEach((node, i) => (places[node] = at(leaves + Math.floor(i / size.rows), size.rows - 1 - (i % size.rows))));
  return {
    ...size,
    places,
    axis,
    labelsAll: spacing >= 3.5,
    path: cached((from, to) => {
      const [a, b] = [places[from]!, places[to]!];
      return traceCurve(a, { x: a.x + 0.85 * (b.x - a.x), y: a.y + 0.2 * (b.y - a.y) }, b);
    }),
    label: (node) => ({ x: places[node]!.x + 1, y: places[node]!.y }),
  };
}

/** One level for each round in which a node found out. A node told in its source's round needs a further one. */
function levelsOf(links: readonly Link[]): Map<NodeId, number> {
  const levels = new Map<NodeId, number>();
  let [round, firstLevel, deepest] = [-1, 0, -1];
  for (const link of links) {
    if (link.round !== round) [round, firstLevel] = [link.round, deepest + 1];
    const level = Math.max(firstLevel, link.from === undefined ? 0 : levels.get(link.from)! + 1);
    levels.set(link.to, level);
    deepest = Math.max(deepest, level);
  }
  return levels;
}

/** In time order. The roots are the children of `undefined`. */
function childrenOf(links: readonly Link[]): Map<NodeId | undefined, NodeId[]> {
  const children = new Map<NodeId | undefined, NodeId[]>();
  for (const { from, to } of links) children.set(from, [...(children.get(from) ?? []), to]);
  return children;
}

function unreached(nodes: number, links: readonly Link[]): NodeId[] {
  const reached = new Set(links.map(({ to }) => to));
  return Array.from({ length: nodes }, (_, node) => node).filter((node) => !reached.has(node));
}
