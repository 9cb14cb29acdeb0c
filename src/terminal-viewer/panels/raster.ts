import type { NodeId } from '../../gossip/types.ts';
import { join, line, textOf, type Line, type Span } from '../../platform/text/line.ts';
import type { Recording } from '../../recording/recording.ts';
import { glyphsOf, symbolOf } from '../../view/glyphs.ts';
import { filled } from './messages.ts';
import { inOrder, ORDER_WORDS, type Order, type Stop } from '../../view/order.ts';
import { topicOf } from '../../view/topics/topics.ts';
import { finalRound } from '../../recording/reading.ts';

/** How rounds are laid out below each other. It depends on the film and the room, never on the round. */
export interface RasterPlan {
  readonly order: Order;
  /** How many columns are taken by the numbers of the rounds. */
  readonly label: number;
  readonly columns: number;
  /** How many nodes one sign stands for. */
  readonly bucket: number;
  readonly rows: number;
}

/** The narrowest raster that shows a shape. */
const LEAST = 8;

export function planRaster(film: Recording, order: Order, columns: number, rows: number): RasterPlan | undefined {
  const { nodes } = film.scenario;
  const numbers = String(finalRound(film)).length + 2;
  // A column a node is worth more than the numbers of the rounds.
  const label = nodes > columns - numbers - 1 && nodes <= columns ? 0 : numbers;
  const room = label === 0 ? columns : columns - label - 1;
  if (room < LEAST || rows < 1) return undefined;
  const bucket = Math.ceil(nodes / room);
  return { order, label, columns: Math.ceil(nodes / bucket), bucket, rows: Math.min(rows, finalRound(film) + 1) };
}

/** What is pointed out: a node, and the way that the news took to it. */
export interface Pointed {
  readonly mark: NodeId | undefined;
  readonly way: readonly Stop[];
  /** Whom the news is about, where the topic has somebody. */
  readonly about: NodeId | undefined;
  readonly hasShapes: boolean;
}

/** Above the raster: what a column is, and where the marked node has its own. */
export function rasterHeading(film: Recording, plan: RasterPlan, { mark, about }: Pointed): Line {
  const many = plan.bucket === 1 ? '' : `, ${plan.bucket} per column`;
  if (mark === undefined) {
    const { orderWords } = topicOf(film);
    return line(` nodes by round, ${orderWords?.(plan.order) ?? ORDER_WORDS[plan.order]}${many}`, 'dim');
  }
  const at = Math.floor(layoutOf(film, plan.order, about).indexOf(mark) / plan.bucket);
  const name = `node ${mark}`;
  const isNameFirst = at + 2 + name.length > plan.columns && at > name.length;
  const arrow = isNameFirst ? `${name} v`.padStart(at + 1) : `${' '.repeat(at)}v ${name}`;
  return join(line(' '.repeat(plan.label)), line(arrow, 'bold'));
}

/** One line a round, the latest last: as many as there is room for, up to `position`. */
export function drawRaster(film: Recording, position: number, plan: RasterPlan, pointed: Pointed): Line[] {
  const first = firstRow(position, plan.rows);
  return drawRounds(
    film,
    Array.from({ length: plan.rows }, (_, i) => first + i),
    position,
    plan,
    pointed,
  );
}

/** The whole run at once. If there are more rounds than rows, it shows some of those in which something changes. */
export function drawOverview(film: Recording, position: number, plan: RasterPlan, pointed: Pointed): Line[] {
  const all = [...film.frames.keys()];
  const rows = all.map((at) => textOf(keptRow(film, at, plan, pointed)));
  const changing = all.filter((at) => at > 0 && rows[at] !== rows[at - 1]);
  const span = (changing.at(-1) ?? 0) - (changing[0] ?? 0) + 1;
  const first = Math.max(0, (changing.at(-1) ?? 0) + 1 - plan.rows);
  const rounds = span <= plan.rows ? all.slice(first, first + plan.rows) : sample(changing, plan.rows);
  return filled(drawRounds(film, rounds, position, plan, pointed), plan.rows);
}

/** At most `count` items, evenly spaced. The last one is always among them. */
function sample(items: readonly number[], count: number): readonly number[] {
  if (items.length <= count || count === 1) return items.slice(-count);
  return Array.from({ length: count }, (_, i) => items[Math.round((i * (items.length - 1)) / (count - 1))]!);
}

function drawRounds(
  film: Recording,
  rounds: readonly number[],
  position: number,
  plan: RasterPlan,
  pointed: Pointed,
): Line[] {
  return rounds.map((at) => {
    const frame = film.frames[at];
    if (frame === undefined) return [];
    const label = line(`${frame.round} `.padStart(plan.label).slice(0, plan.label), at === position ? 'bold' : 'dim');
    if (at > position) return label;
    const row = keptRow(film, at, plan, pointed);
    const stops = pointed.way.filter(({ round }) => round === frame.round);
    return join(label, stops.length === 0 ? row : withStops(film, row, stops, plan, pointed));
  });
}

/**
 * It scrolls by a third, and not by a row: what stays where it is need not be written again, nor found again by
 * the eye.
 */
function firstRow(position: number, rows: number): number {
  const step = Math.max(1, Math.floor(rows / 3));
  return Math.max(0, Math.ceil((position - rows + 1) / step) * step);
}

/** One round. */
export function drawRow(
  film: Recording,
  at: number,
  { order, columns, bucket }: RasterPlan,
  { about, hasShapes }: Pointed,
): Line {
  const signs = glyphsOf({ recording: film, frame: film.frames[at]!, subject: about }, hasShapes);
  const nodes = layoutOf(film, order, about);
  const cells = Array.from({ length: columns }, (_, column): Span =>
    bucket === 1 ? signs.of(nodes[column]!) : signs.ofMany(nodes.slice(column * bucket, (column + 1) * bucket)),
  );
  // Hundreds of unchanged nodes are the background of a timeline.
  const empty = symbolOf('empty', hasShapes).text;
  return join(...cells.map((cell) => (cell.text === empty ? line(empty, 'dim') : [cell])));
}

/** The news was here, in this round. */
const STOP: Span = { text: '*', style: 'marked' };

function withStops(
  film: Recording,
  row: Line,
  stops: readonly Stop[],
  { order, bucket }: RasterPlan,
  { about }: Pointed,
): Line {
  const nodes = layoutOf(film, order, about);
  const at = new Set(stops.map(({ node }) => Math.floor(nodes.indexOf(node) / bucket)));
  const cells = row.flatMap(({ text, style }) => Array.from(text, (sign): Span => ({ text: sign, style })));
  return join(...cells.map((cell, column) => [at.has(column) ? STOP : cell]));
}

/** A round that is over stays as it is, so its row is drawn once. */
const KEPT = new WeakMap<Recording, { key: string; rows: Map<number, Line> }>();

function keptRow(film: Recording, at: number, plan: RasterPlan, pointed: Pointed): Line {
  const key = [plan.order, plan.columns, plan.bucket, pointed.about, pointed.hasShapes].join();
  let kept = KEPT.get(film);
  if (kept?.key !== key) KEPT.set(film, (kept = { key, rows: new Map() }));
  if (!kept.rows.has(at)) kept.rows.set(at, drawRow(film, at, plan, pointed));
  return kept.rows.get(at)!;
}

const LAYOUTS = new WeakMap<Recording, Map<string, NodeId[]>>();

function layoutOf(film: Recording, order: Order, about: NodeId | undefined): NodeId[] {
  let layouts = LAYOUTS.get(film);
  if (layouts === undefined) LAYOUTS.set(film, (layouts = new Map()));
  const key = `${order} ${about}`;
  let layout = layouts.get(key);
  if (layout === undefined)
    layouts.set(key, (layout = topicOf(film).layout?.(film, order) ?? inOrder(film, order, about ?? -1)));
  return layout;
}
