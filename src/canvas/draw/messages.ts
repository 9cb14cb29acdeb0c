import type { Flight } from '../../recording/recording.ts';
import { RING, type Point } from '../model/place.ts';
import { GREEN, INK, MUTED, ORANGE, VERMILLION } from './palette.ts';
import { paintShape } from './shapes.ts';
import { toScreen, type Viewport } from './viewport.ts';

/** A message on screen: `progress` from 0 (leaves) to 1 (has arrived); above 1 it has been there a while. */
export interface MovingFlight {
  readonly flight: Flight;
  readonly progress: number;
}

/** Above this many nodes the lines between them would hide the network. */
export const CROWD = 300;

/** Where a message is, between its two ends. One that is lost gets half-way. */
export function placeOf(view: Viewport, places: readonly Point[], { flight, progress }: MovingFlight): Point {
  const from = toScreen(view, places[flight.from]!);
  const to = toScreen(view, places[flight.to]!);
  const reach = Math.min(progress, flight.outcome === 'lost' ? 0.5 : 1);
  return { x: from.x + (to.x - from.x) * reach, y: from.y + (to.y - from.y) * reach };
}

const LINES = {
  news: { color: ORANGE, width: 2, alpha: 0.75, dash: [] },
  lost: { color: VERMILLION, width: 1.2, alpha: 0.3, dash: [4, 5] },
  other: { color: MUTED, width: 1.2, alpha: 0.3, dash: [] },
  probe: { color: MUTED, width: 1.2, alpha: 0.45, dash: [1, 4] },
  sync: { color: GREEN, width: 2.5, alpha: 0.6, dash: [10, 3] },
} as const;

/** The protocol that a message belongs to, unless it is gossip. */
export function purposeOf({ message: { type } }: Flight): 'probe' | 'sync' | undefined {
  if (type === 'ping' || type === 'ack' || type === 'ping-req') return 'probe';
  return ['digest', 'delta', 'sync', 'sync-reply'].includes(type) ? 'sync' : undefined;
}

function lineOf(flight: Flight): keyof typeof LINES {
  if (flight.outcome === 'lost') return 'lost';
  return purposeOf(flight) ?? (flight.outcome === 'news' ? 'news' : 'other');
}

/** Who called whom: bright where it was news, faint where it was not, broken where it was lost. */
export function paintLines(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], flights: readonly MovingFlight[]): void {
  for (const [kind, { color, width, alpha, dash }] of Object.entries(LINES)) {
    const alike = flights.filter(({ flight }) => lineOf(flight) === kind);
    if (alike.length === 0) continue;
    ctx.globalAlpha = alpha * (places.length > RING ? 0.55 : 1);
    ctx.strokeStyle = color;
    ctx.lineWidth = width;
    ctx.setLineDash([...dash]);
    // One by one: a single path of hundreds of lines takes the processor half as long again.
    const painted = new Set<string>();
    for (const moving of alike) {
      // Translucent lines add up, so many messages on one link would outshine the nodes.
      const link = `${moving.flight.from} ${moving.flight.to} ${Math.min(moving.progress, 1)}`;
      if (painted.has(link)) continue;
      painted.add(link);
      const from = toScreen(view, places[moving.flight.from]!);
      const to = placeOf(view, places, moving);
      ctx.beginPath();
      ctx.moveTo(from.x, from.y);
      ctx.lineTo(to.x, to.y);
      ctx.stroke();
    }
  }
  ctx.setLineDash([]);
  ctx.globalAlpha = 1;
}

function markSize(view: Viewport): number {
  return Math.max(1.5, Math.min(6, view.radius * 0.5));
}

export function paintMessages(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], flights: readonly MovingFlight[]): void {
  const size = markSize(view);
  for (const moving of flights) {
    const { flight, progress } = moving;
    if (flight.outcome === 'lost' && progress >= 0.5) {
      if (places.length <= CROWD) paintLost(ctx, view, places, flight);
      continue;
    }
    const { x, y } = placeOf(view, places, moving);
    const purpose = purposeOf(flight);
    if (purpose !== undefined && size >= 2) {
      paintShape(ctx, purpose === 'probe' ? { shape: 'ring', color: MUTED } : { shape: 'square', color: GREEN }, x, y, size);
      continue;
    }
    const carries = flight.message.updates !== undefined;
    paintMark(ctx, carries ? (flight.outcome === 'known' ? INK : ORANGE) : MUTED, x, y, carries ? size : size * 0.7);
  }
}

/** Where a message was lost. */
export function paintLost(ctx: CanvasRenderingContext2D, view: Viewport, places: readonly Point[], flight: Flight): void {
  const { x, y } = placeOf(view, places, { flight, progress: 1 });
  paintShape(ctx, { shape: 'cross', color: VERMILLION }, x, y, markSize(view));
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
