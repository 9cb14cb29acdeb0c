import type { Flight } from '../../../src/recording/recording.ts';
import type { MovingMessage } from '../../../src/recording/story/spotlight.ts';
import { RING, type Point } from '../run/place.ts';
import { lookOf } from './looks.ts';
import { VERMILLION } from './palette.ts';
import { toScreen, type Viewport } from './viewport.ts';

/** A message on screen: `progress` from 0 (leaves) to 1 (has arrived); above 1 it has been there a while. */
export interface MovingFlight extends MovingMessage {
  /** The share of the way at which it ends: less than 1 if it is lost. */
  readonly reach: number;
  /** Another message on its link has a label too, so this one's goes on the other side. */
  readonly isReply?: boolean;
  /** Once it has arrived, an arrowhead shows its direction. */
  readonly hasArrow?: boolean;
  /** Another message goes the opposite way, so each keeps to its own side. */
  readonly isTwoWay?: boolean;
}

/** What it takes to draw a message. */
export interface DrawnMessage extends Pick<MovingFlight, 'label' | 'role' | 'isFaint' | 'progress' | 'reach' | 'hasArrow' | 'isTwoWay'> {
  readonly flight: Pick<Flight, 'from' | 'to' | 'outcome'>;
}

/** Above this many nodes the lines between them would hide the network. */
export const CROWD = 300;

const BRIGHT = { width: 2.5, alpha: 0.85 };
const FAINT = { width: 1.2, alpha: 0.25 };

/** How far a message gets: to the partition that stops it, to just short of a crashed node, or halfway. */
export function reachOf({ from, to, loss }: Pick<Flight, 'from' | 'to' | 'loss'>, places: readonly Point[], cut: readonly [Point, Point] | undefined): number {
  if (loss === undefined) return 1;
  if (loss === 'crash' || loss === 'rejected') return 0.85;
  if (loss === 'loss' || cut === undefined) return 0.5;
  const [a, b] = cut;
  const distance = ({ x, y }: Point): number => (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x);
  const [start, end] = [distance(places[from]!), distance(places[to]!)];
  return start * end < 0 ? start / (start - end) : 0.5;
}

/** Where a message is, between its two ends. */
export function placeOf(view: Viewport, places: readonly Point[], { flight, progress, reach, isTwoWay }: DrawnMessage): Point {
  const from = toScreen(view, places[flight.from]!);
  const to = toScreen(view, places[flight.to]!);
  const share = Math.min(progress, 1) * reach;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const aside = isTwoWay === true ? (0.45 * view.radius) / Math.hypot(dx, dy) : 0;
  return { x: from.x + dx * share - dy * aside, y: from.y + dy * share + dx * aside };
}

/** Who sent to whom: bright for the view's subject, faint for its context, and dashed if the message is lost. */
export function paintLines(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], flights: readonly DrawnMessage[]): void {
  // One by one: a single path of hundreds of lines takes the processor half as long again.
  const painted = new Set<string>();
  for (const moving of flights.toSorted((a, b) => Number(b.isFaint) - Number(a.isFaint))) {
    const { flight, progress, role, isFaint } = moving;
    // Translucent lines add up, so many messages on one link would outshine the nodes.
    const link = `${flight.from} ${flight.to} ${role} ${Math.min(progress, 1)}`;
    if (painted.has(link)) continue;
    painted.add(link);
    const { width, alpha } = isFaint ? FAINT : BRIGHT;
    ctx.globalAlpha = alpha * (places.length > RING ? 0.55 : 1);
    ctx.strokeStyle = lookOf(moving).color;
    // A small network has large nodes and few messages, and its lines must carry to the back of a room.
    ctx.lineWidth = isFaint ? width : Math.max(width, view.radius * 0.2);
    ctx.setLineDash(flight.outcome === 'lost' ? [2.4 * ctx.lineWidth, 2 * ctx.lineWidth] : []);
    const from = placeOf(view, places, { ...moving, progress: 0 });
    const to = placeOf(view, places, moving);
    ctx.beginPath();
    ctx.moveTo(from.x, from.y);
    ctx.lineTo(to.x, to.y);
    ctx.stroke();
    if (moving.hasArrow === true && progress >= 1 && moving.reach === 1) paintArrowhead(ctx, from, to, view.radius);
  }
  ctx.setLineDash([]);
  ctx.globalAlpha = 1;
}

/** In the color of its line, just outside the node at `to`. */
function paintArrowhead(ctx: CanvasRenderingContext2D, from: Point, to: Point, radius: number): void {
  ctx.save();
  ctx.translate(to.x, to.y);
  ctx.rotate(Math.atan2(from.y - to.y, from.x - to.x));
  ctx.globalAlpha = 1;
  ctx.fillStyle = ctx.strokeStyle;
  ctx.beginPath();
  ctx.moveTo(radius, 0);
  ctx.lineTo(radius * 1.9, radius * 0.45);
  ctx.lineTo(radius * 1.9, radius * -0.45);
  ctx.fill();
  ctx.restore();
}

function markSize(view: Viewport): number {
  return Math.max(1.5, Math.min(6, view.radius * 0.5));
}

export function paintMessages(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], flights: readonly DrawnMessage[]): void {
  const size = markSize(view);
  for (const moving of flights) {
    const { x, y } = placeOf(view, places, moving);
    paintMark(ctx, lookOf(moving).color, x, y, moving.isFaint ? size * 0.55 : size);
  }
}

/** In the middle of the message's path, on a cleared patch. */
export function paintMessageLabel(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], moving: MovingFlight): void {
  const middle = placeOf(view, places, { ...moving, progress: moving.isTwoWay === true ? 0.33 : 0.5 });
  const center = toScreen(view, { x: 0, y: 0 });
  ctx.save();
  const size = Math.max(13, view.labelSize, Math.round(view.radius * 0.8));
  ctx.font = `bold ${size}px system-ui, sans-serif`;
  const width = ctx.measureText(moving.label).width + 8;
  // Toward the center, so that a label between neighbors covers no node.
  const inward = {
    x: middle.x + ((center.x - middle.x) / view.scale) * (width / 2 + 12),
    y: middle.y + (middle.y > center.y ? -18 : 18) * (moving.isReply === true ? -1 : 1),
  };
  const { x, y } = moving.isTwoWay === true ? middle : inward;
  ctx.clearRect(x - width / 2, y - size * 0.7, width, size * 1.4);
  ctx.fillStyle = lookOf(moving).color;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillText(moving.label, x, y);
  ctx.restore();
}

/** A bar across the line of a lost message, where it ends. A cross would mean a crashed node. */
export function paintLost(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], moving: MovingFlight): void {
  const from = placeOf(view, places, { ...moving, progress: 0 });
  const { x, y } = placeOf(view, places, moving);
  const size = markSize(view) * (moving.isFaint ? 0.6 : 1.2);
  ctx.save();
  ctx.translate(x, y);
  ctx.rotate(Math.atan2(y - from.y, x - from.x));
  ctx.fillStyle = VERMILLION;
  ctx.fillRect(-size / 4, -size, size / 2, 2 * size);
  ctx.restore();
}

function paintMark(ctx: CanvasRenderingContext2D, color: string, x: number, y: number, size: number): void {
  ctx.fillStyle = color;
  if (size < 2) {
    ctx.fillRect(x - size, y - size, 2 * size, 2 * size);
    return;
  }
  ctx.beginPath();
  ctx.arc(x, y, size, 0, 2 * Math.PI);
  ctx.fill();
}
