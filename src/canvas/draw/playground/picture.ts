/** Draws the playground's network and its two rolling charts. */
import type { NodeId } from '../../../gossip/types.ts';
import type { Role } from '../../../recording/views/roles.ts';
import { lookOf, type Look } from '../looks.ts';
import { paintLines, paintMessages, reachOf, type DrawnMessage } from '../messages.ts';
import { paintChoice, paintCut } from '../network.ts';
import { COLORS, FAINT, GRAY, VERMILLION } from '../palette.ts';
import { paintShape } from '../shapes.ts';
import { toScreen, viewOf } from '../viewport.ts';
import { sides } from '../../model/place.ts';
import type { Across } from '../../model/run-state.ts';
import { PLACES, type Purpose, type Transfer } from '../../playground/cluster.ts';
import { CHART_ROUNDS } from '../../playground/playground.ts';
import { shownValues, VALUES, type PlaygroundState, type Sample } from '../../playground/state.ts';

/** Role 2 is a triangle, which means a suspect. */
const VALUE_ROLES: readonly Role[] = [0, 1, 3];
const VALUE_LOOKS = VALUES.map((label, index) => lookOf({ label, role: VALUE_ROLES[index]! }));
const OTHER_VALUE = lookOf({ label: 'another value', role: 7 });
const EMPTY = lookOf({ label: 'has not heard', role: 'empty' });
const DOWN = lookOf({ label: 'crashed', role: 'down' });
export const FALSELY_DEAD: Look = { word: 'declared down', shape: 'ring', color: VERMILLION };
/** Translucent, so that the line of a cut stands out from the halos that it causes. */
const HALO = { ...FALSELY_DEAD, color: `${VERMILLION}99` };
export const LOOKS = [...VALUE_LOOKS, OTHER_VALUE, EMPTY, DOWN, FALSELY_DEAD];
export const COST_COLORS: Readonly<Record<Purpose, string>> = { checks: GRAY, repair: COLORS.green, news: COLORS.blue };
/** A quiet cluster's traffic must look small. */
const MIN_COST_SCALE = 500;

export interface Overlay {
  /** How far the round's messages have come, from 0 to 1. */
  readonly progress: number;
  readonly dragged: Across | undefined;
  /** The node that the keyboard points at. */
  readonly cursor: NodeId | undefined;
}

export function looksOf(state: PlaygroundState): Look[] {
  return shownValues(state).map((value, node) => (state.down.includes(node) ? DOWN : lookOfValue(value)));
}

function lookOfValue(value: string | undefined): Look {
  return value === undefined ? EMPTY : (VALUE_LOOKS.find(({ word }) => word === value) ?? OTHER_VALUE);
}

export function paintCluster(
  context: CanvasRenderingContext2D,
  width: number,
  height: number,
  state: PlaygroundState,
  { progress, dragged, cursor }: Overlay,
): void {
  const view = viewOf(width, height, PLACES.length);
  const side = state.cut && new Set(sides(PLACES, ...state.cut)![0]);
  const transfers = progress === 0 ? [] : (state.flight?.transfers ?? []);
  const messages = transfers.map((transfer) => drawnMessage(transfer, state, side, progress));
  context.clearRect(0, 0, width, height);
  paintLines(
    context,
    view,
    PLACES,
    messages.filter(({ isFaint }) => !isFaint),
  );
  if (progress < 1) paintMessages(context, { ...view, radius: 0.6 * view.radius }, PLACES, messages);
  const cut = dragged ?? state.cut;
  if (cut !== undefined) paintCut(context, view, extended(cut));
  for (const [node, look] of looksOf(state).entries()) {
    const { x, y } = toScreen(view, PLACES[node]!);
    const isFalselyDead = look !== DOWN && state.falselyDead.includes(node);
    if (isFalselyDead) paintShape(context, HALO, x, y, 1.25 * view.radius);
    paintShape(context, look, x, y, (isFalselyDead ? 0.65 : 0.88) * view.radius);
  }
  for (const { node } of state.writes) paintChoice(context, view, PLACES[node]!);
  if (cursor !== undefined) paintChoice(context, { ...view, radius: 1.3 * view.radius }, PLACES[cursor]!);
}

function drawnMessage(
  { from, to, purpose, value, outcome }: Transfer,
  { down, cut }: PlaygroundState,
  side: ReadonlySet<NodeId> | undefined,
  progress: number,
): DrawnMessage {
  const isLost = outcome === 'lost';
  const reason = side?.has(from) === side?.has(to) ? (down.includes(to) ? 'crash' : 'loss') : 'cut';
  const role = purpose === 'repair' ? 'sync' : value === undefined ? 'message' : lookOfValue(value).role!;
  return {
    flight: { from, to, outcome: isLost ? 'lost' : 'news' },
    label: '',
    role,
    isFaint: value === undefined || outcome === 'known',
    progress,
    reach: reachOf({ from, to, loss: isLost ? reason : undefined }, PLACES, cut),
  };
}

/** A short drag cuts the whole network, so the line reaches across it. */
function extended([from, to]: Across): Across {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [x, y] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const toMiddle = -(from.x * x + from.y * y);
  const at = (distance: number): Across[0] => ({ x: from.x + distance * x, y: from.y + distance * y });
  return [at(toMiddle - 1.1), at(toMiddle + 1.1)];
}

/** How many live nodes hold each value, in the order of `LOOKS`. */
export function holdersIn({ values }: Pick<Sample, 'values'>): number[] {
  const looks = values.map(lookOfValue);
  return [...VALUE_LOOKS, OTHER_VALUE].map((look) => looks.filter((each) => each === look).length);
}

export function paintAgreement(
  context: CanvasRenderingContext2D,
  width: number,
  height: number,
  history: readonly Sample[],
): void {
  const colors = LOOKS.map(({ color }) => color);
  paintColumns(context, width, height, history.map(holdersIn), colors, PLACES.length);
}

export function paintCost(
  context: CanvasRenderingContext2D,
  width: number,
  height: number,
  history: readonly Sample[],
): void {
  const columns = history.map(({ cost }) => Object.keys(COST_COLORS).map((purpose) => cost[purpose as Purpose]));
  const top = Math.max(MIN_COST_SCALE, ...columns.map((parts) => parts.reduce((sum, part) => sum + part)));
  paintColumns(context, width, height, columns, Object.values(COST_COLORS), top);
}

/** Stacked columns, with the latest round on the right. */
function paintColumns(
  context: CanvasRenderingContext2D,
  width: number,
  height: number,
  columns: readonly (readonly number[])[],
  colors: readonly string[],
  top: number,
): void {
  const step = width / CHART_ROUNDS;
  context.clearRect(0, 0, width, height);
  context.fillStyle = `${FAINT}33`;
  context.fillRect(0, 0, width, height);
  for (const [index, parts] of columns.entries()) {
    let y = height;
    for (const [part, count] of parts.entries()) {
      const size = (height * count) / top;
      y -= size;
      context.fillStyle = colors[part]!;
      context.fillRect(width - (columns.length - index) * step, y, step - 1, size);
    }
  }
}
