import type { Arrow } from '../../../src/view/sequence/diagram.ts';
import type { Point } from '../run/place.ts';
import { INK, VERMILLION } from './palette.ts';
import { choiceRadius, toScreen, type Viewport } from './viewport.ts';

const ARROWHEAD = 16;

/** Fades what is drawn so far, so that a chain stands out. */
export function fade(ctx: CanvasRenderingContext2D, width: number, height: number): void {
  ctx.save();
  ctx.globalCompositeOperation = 'destination-out';
  ctx.fillStyle = 'rgb(0 0 0 / 65%)';
  ctx.fillRect(0, 0, width, height);
  ctx.restore();
}

/** An arrow for each message of a chain. Those that did not arrive in time are red and dashed. */
export function paintChain(
  ctx: CanvasRenderingContext2D,
  view: Viewport,
  places: readonly Point[],
  arrows: readonly Arrow[],
): void {
  const margin = choiceRadius(view.radius);
  for (const { from, to, fate, probe } of arrows) {
    const [a, b] = [toScreen(view, places[from]!), toScreen(view, places[to]!)];
    const tip = Math.hypot(b.x - a.x, b.y - a.y) - margin;
    ctx.save();
    ctx.translate(a.x, a.y);
    ctx.rotate(Math.atan2(b.y - a.y, b.x - a.x));
    ctx.strokeStyle = ctx.fillStyle = fate === 'arrives' ? INK : VERMILLION;
    // A probe has many messages. Thin lines keep them from hiding the update's path.
    ctx.lineWidth = probe === 'follow-up' ? 1.5 : 4;
    ctx.setLineDash(fate === 'arrives' ? [] : [9, 6]);
    ctx.stroke(new Path2D(`M ${Math.min(margin, tip - ARROWHEAD)} 0 H ${tip - ARROWHEAD}`));
    ctx.fill(new Path2D(`M ${tip} 0 l ${-ARROWHEAD} ${ARROWHEAD / 2} v ${-ARROWHEAD} z`));
    ctx.restore();
  }
}
