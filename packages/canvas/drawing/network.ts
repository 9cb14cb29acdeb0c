import type { NodeId } from '../../../src/gossip/types.ts';
import type { Arrow } from '../../../src/view/sequence/diagram.ts';
import type { Flight } from '../../../src/recording/recording.ts';
import type { Point } from '../run/place.ts';
import type { Across, Pending } from '../run/run-state.ts';
import { fade, paintChain } from './causal-chain.ts';
import { type Layer, labelSizeOf } from './surface.ts';
import type { Look } from './looks.ts';
import { CROWD, paintLines, paintLost, paintMessageLabel, paintMessages, type MovingFlight } from './messages.ts';
import { GROUND, GREEN, INK, VERMILLION, YELLOW } from './palette.ts';
import type { Placement } from '../../../src/recording/views/placement.ts';
import { paintPlacement } from './placement.ts';
import { paintNumber, paintShape } from './shapes.ts';
import { choiceRadius, LEAST_NUMBERED, NUMBERED, toScreen, viewOf, type Viewport } from './viewport.ts';

export interface Scene {
  readonly places: readonly Point[];
  readonly looks: readonly Look[];
  readonly flights: readonly MovingFlight[];
  /** The line that cuts the network, or is being drawn. */
  readonly cut: Across | undefined;
  /** One side of a partition that no straight line can show. */
  readonly apart?: readonly NodeId[] | undefined;
  readonly chosen: NodeId | undefined;
  /** The node whose traffic is shown in full. */
  readonly selected?: NodeId | undefined;
  /** The nodes that the caption names. */
  readonly named?: readonly NodeId[] | undefined;
  readonly placement?: Placement | undefined;
  readonly slow?: readonly NodeId[];
  /** What each replica of an application shows its users. */
  readonly pages?: readonly string[] | undefined;
  readonly marksLosses?: boolean;
  readonly pending: readonly Pending[];
  /** The message that was asked. */
  readonly asked: Flight | undefined;
  /** How the node that was asked came to know. */
  readonly chain?: readonly Arrow[] | undefined;
}

/** In pixels. A narrower card would be unreadable, so the node keeps its shape instead. */
const MIN_PAGE_WIDTH = 46;

/** What of a network is kept from frame to frame. */
export interface Kept {
  readonly lines: Layer;
  readonly nodes: Layer;
}

/** Draws the network into `width` by `height` CSS pixels. Nodes, and lines that are finished, are drawn when they change. */
export function paintNetwork(ctx: CanvasRenderingContext2D, width: number, height: number, scene: Scene, kept: Kept): void {
  const { places, looks, flights, cut, apart, chain = [] } = scene;
  const view = viewOf(width, height, places.length, labelSizeOf(ctx));
  const underWay = flights.filter(({ progress }) => progress > 0 && progress < 1);
  const finished = flights.filter(({ progress }) => progress >= 1);
  ctx.clearRect(0, 0, width, height);
  const drawn = places.length <= CROWD ? finished : [];
  if (cut !== undefined || apart !== undefined || drawn.length > 0) {
    kept.lines.put(ctx, width, height, [places, cut, apart, drawn.length, drawn[0]?.flight, drawn[0]?.isFaint, drawn.at(-1)?.hasArrow, scene.selected], (under) => {
      if (apart !== undefined) paintSide(under, view, apart.map((node) => places[node]!));
      paintLines(under, view, places, drawn);
      if (cut !== undefined) paintCut(under, view, cut);
      for (const each of drawn) if (each.flight.outcome === 'lost' && scene.marksLosses !== false) paintLost(under, view, places, each);
    });
  }
  if (places.length <= CROWD) paintLines(ctx, view, places, underWay);
  kept.nodes.put(ctx, width, height, [places, looks, scene.placement], (under) => {
    paintNodes(under, view, scene);
    if (scene.placement !== undefined) paintPlacement(under, view, places, scene.placement);
  });
  for (const each of flights) if (each.isLabeled === true) paintMessageLabel(ctx, view, places, each);
  paintMessages(ctx, view, places, underWay);
  for (const node of scene.named ?? []) paintChoice(ctx, view, places[node]!);
  if (chain.length > 0) {
    fade(ctx, width, height);
    paintNodes(ctx, view, scene, new Set(chain.flatMap(({ from, to }) => [from, to])));
    paintChain(ctx, view, places, chain);
  }
  scene.pages?.forEach((page, node) => paintPage(ctx, view, scene, node, page));
  for (const node of scene.slow ?? []) paintSlow(ctx, view, places[node]!);
  for (const each of scene.pending) paintPending(ctx, view, places[each.node]!, each);
  if (scene.chosen !== undefined) paintChoice(ctx, view, places[scene.chosen]!);
  if (scene.asked !== undefined) paintAsked(ctx, view, places[scene.asked.from]!, places[scene.asked.to]!);
}

function paintNodes(ctx: CanvasRenderingContext2D, view: Viewport, { places, looks }: Scene, only?: ReadonlySet<NodeId>): void {
  places.forEach((place, node) => {
    if (only?.has(node) === false) return;
    const { x, y } = toScreen(view, place);
    const look = looks[node]!;
    paintShape(ctx, look, x, y, view.radius);
    if (places.length <= NUMBERED && view.radius > LEAST_NUMBERED) paintNumber(ctx, look, node, x, y, view.radius);
  });
}

/** A card in place of the node, with one line per item. Its corner keeps the node's shape and number. */
function paintPage(ctx: CanvasRenderingContext2D, view: Viewport, { places, looks }: Scene, node: NodeId, page: string): void {
  // Neighbors at the top of the ring are this far apart.
  const width = Math.min(130, view.scale * Math.sin((2 * Math.PI) / Math.max(8, places.length)) - 3);
  if (width < MIN_PAGE_WIDTH) return;
  const size = Math.max(12, width / 5.4);
  const items = page.split(', ').map((item) => (item.length > 10 ? `${item.slice(0, 9)}…` : item));
  const lines = items.length > 3 ? [...items.slice(0, 2), `${items.length - 2} more`] : items;
  const height = Math.max((lines.length + 1.5) * size, 2.2 * view.radius);
  const center = toScreen(view, { x: 0, y: 0 });
  const { x, y } = toScreen(view, places[node]!);
  const left = Math.max(1, Math.min(x - width / 2, 2 * center.x - width - 1));
  const top = Math.max(1, Math.min(y - height / 2, 2 * center.y - height - 1));
  ctx.save();
  ctx.fillStyle = GROUND;
  ctx.strokeStyle = looks[node]!.color;
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.roundRect(left, top, width, height, size / 3);
  ctx.fill();
  ctx.stroke();
  paintShape(ctx, looks[node]!, left + 0.7 * size, top + 0.7 * size, 0.35 * size);
  ctx.fillStyle = INK;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.font = `${0.85 * size}px system-ui, sans-serif`;
  ctx.fillText(String(node), left + width / 2, top + 0.75 * size);
  ctx.font = `bold ${size}px system-ui, sans-serif`;
  lines.forEach((text, row) => ctx.fillText(text, left + width / 2, top + (row + 1.8) * size, width - 6));
  ctx.restore();
}

export function paintCut(ctx: CanvasRenderingContext2D, view: Viewport, [from, to]: Across): void {
  const a = toScreen(view, from);
  const b = toScreen(view, to);
  ctx.beginPath();
  ctx.moveTo(a.x, a.y);
  ctx.lineTo(b.x, b.y);
  // Clear a strip first: lost messages pile up along a partition and would hide it.
  ctx.globalCompositeOperation = 'destination-out';
  ctx.strokeStyle = VERMILLION;
  ctx.lineWidth = 18;
  ctx.stroke();
  ctx.globalCompositeOperation = 'source-over';
  ctx.lineWidth = 3;
  ctx.setLineDash([10, 7]);
  ctx.stroke();
  ctx.setLineDash([]);
}

/** Shades the area behind these nodes. */
function paintSide(ctx: CanvasRenderingContext2D, view: Viewport, side: readonly Point[]): void {
  const radius = view.radius * 2.2;
  ctx.beginPath();
  for (const { x, y } of side.map((place) => toScreen(view, place))) {
    ctx.moveTo(x + radius, y);
    ctx.arc(x, y, radius, 0, 2 * Math.PI);
  }
  ctx.fillStyle = `${VERMILLION}55`;
  ctx.fill();
}

export function paintChoice(ctx: CanvasRenderingContext2D, view: Viewport, place: Point): void {
  const { x, y } = toScreen(view, place);
  ctx.strokeStyle = INK;
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.arc(x, y, choiceRadius(view.radius), 0, 2 * Math.PI);
  ctx.stroke();
}

/** A dotted halo, and the word on its inner side, where the ring has room. */
function paintSlow(ctx: CanvasRenderingContext2D, view: Viewport, place: Point): void {
  const { x, y } = toScreen(view, place);
  const radius = choiceRadius(view.radius) + 3;
  const isLeft = place.x < 0.01;
  ctx.save();
  ctx.strokeStyle = ctx.fillStyle = YELLOW;
  ctx.lineWidth = 2;
  ctx.setLineDash([3, 3]);
  ctx.beginPath();
  ctx.arc(x, y, radius, 0, 2 * Math.PI);
  ctx.stroke();
  ctx.font = `bold ${Math.max(view.labelSize, view.radius * 1.3)}px system-ui, sans-serif`;
  ctx.textAlign = isLeft ? 'left' : 'right';
  ctx.textBaseline = place.y < 0 ? 'top' : 'bottom';
  const label = ['slow', x + (isLeft ? radius : -radius), y + (place.y < 0 ? radius : -radius) / 2] as const;
  // In a large cluster, the label overlaps other nodes, so it gets an outline.
  ctx.strokeStyle = GROUND;
  ctx.lineWidth = 7;
  ctx.lineJoin = 'round';
  ctx.setLineDash([]);
  ctx.strokeText(...label);
  ctx.fillText(...label);
  ctx.restore();
}

/** What the node is about to be, around what it is: a thin cross, or a broken outline. */
function paintPending(ctx: CanvasRenderingContext2D, view: Viewport, place: Point, { what }: Pending): void {
  const { x, y } = toScreen(view, place);
  const size = Math.max(6, view.radius * 1.1);
  ctx.strokeStyle = what === 'falls' ? VERMILLION : what === 'rises' ? GREEN : INK;
  ctx.lineWidth = 3;
  ctx.beginPath();
  if (what === 'falls') {
    ctx.moveTo(x - size, y - size);
    ctx.lineTo(x + size, y + size);
    ctx.moveTo(x + size, y - size);
    ctx.lineTo(x - size, y + size);
  } else {
    ctx.setLineDash([4, 3]);
    if (what === 'rises') ctx.arc(x, y, size, 0, 2 * Math.PI);
    else ctx.rect(x - size, y - size, 2 * size, 2 * size);
  }
  ctx.stroke();
  ctx.setLineDash([]);
}

function paintAsked(ctx: CanvasRenderingContext2D, view: Viewport, from: Point, to: Point): void {
  const [a, b] = [toScreen(view, from), toScreen(view, to)];
  ctx.strokeStyle = INK;
  ctx.lineWidth = 3.5;
  ctx.beginPath();
  ctx.moveTo(a.x, a.y);
  ctx.lineTo(b.x, b.y);
  ctx.stroke();
}
