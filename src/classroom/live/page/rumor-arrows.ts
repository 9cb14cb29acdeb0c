import { ORANGE } from '../../../canvas/draw/palette.ts';
import { toScreen, type Viewport } from '../../../canvas/draw/viewport.ts';
import type { Point } from '../../../canvas/model/place.ts';
import type { View } from '../projector-view.ts';

const HEAD_LENGTH = 12;

/** Draws an arrow to each node from the peer that first sent it the rumor. The projector's node is in the center. */
export function paintSpread(
  ctx: CanvasRenderingContext2D,
  viewport: Viewport,
  center: Point,
  places: readonly Point[],
  { dots, hops }: View,
): void {
  if (hops === undefined) return;
  const positions = new Map(dots.map(({ id }, i) => [id, toScreen(viewport, places[i]!)]));
  ctx.save();
  ctx.strokeStyle = ORANGE;
  ctx.fillStyle = ORANGE;
  ctx.lineWidth = 1.5;
  ctx.globalAlpha = 0.8;
  for (const hop of hops) {
    const from = hop.from === 'projector' ? center : positions.get(hop.from);
    const to = positions.get(hop.to);
    if (from !== undefined && to !== undefined) paintArrow(ctx, from, to, 1.3 * viewport.radius);
  }
  ctx.globalAlpha = 1;
  ctx.beginPath();
  ctx.arc(center.x, center.y, viewport.radius, 0, 2 * Math.PI);
  ctx.fill();
  ctx.restore();
}

function paintArrow(ctx: CanvasRenderingContext2D, from: Point, to: Point, margin: number): void {
  const tip = Math.hypot(to.x - from.x, to.y - from.y) - margin;
  ctx.save();
  ctx.translate(from.x, from.y);
  ctx.rotate(Math.atan2(to.y - from.y, to.x - from.x));
  ctx.stroke(new Path2D(`M0 0H${tip}`));
  ctx.fill(new Path2D(`M${tip} 0l${-HEAD_LENGTH} -5v10z`));
  ctx.restore();
}
