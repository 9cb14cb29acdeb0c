import type { Look, Shape } from './looks.ts';
import { GROUND, INK, NAVY } from './palette.ts';

/** Puts one shape around `x`, `y` into the path. */
function traceShape(ctx: CanvasRenderingContext2D, shape: Shape, x: number, y: number, radius: number): void {
  switch (shape) {
    case 'ring':
    case 'disc':
    case 'dot':
      ctx.moveTo(x + radius * 0.95, y);
      ctx.arc(x, y, radius * 0.95, 0, 2 * Math.PI);
      break;
    case 'speck':
      ctx.moveTo(x + radius * 0.25, y);
      ctx.arc(x, y, radius * 0.25, 0, 2 * Math.PI);
      break;
    case 'square':
    case 'outline':
      ctx.rect(x - radius * 0.92, y - radius * 0.92, radius * 1.84, radius * 1.84);
      break;
    case 'diamond':
      polygon(ctx, [[x, y - radius * 1.25], [x + radius * 1.25, y], [x, y + radius * 1.25], [x - radius * 1.25, y]]);
      break;
    case 'triangle':
      polygon(ctx, [[x, y - radius * 1.25], [x + radius * 1.2, y + radius * 0.85], [x - radius * 1.2, y + radius * 0.85]]);
      break;
    case 'cross':
      ctx.moveTo(x - radius * 0.8, y - radius * 0.8);
      ctx.lineTo(x + radius * 0.8, y + radius * 0.8);
      ctx.moveTo(x + radius * 0.8, y - radius * 0.8);
      ctx.lineTo(x - radius * 0.8, y + radius * 0.8);
      break;
  }
}

function polygon(ctx: CanvasRenderingContext2D, corners: readonly (readonly [number, number])[]): void {
  corners.forEach(([x, y], index) => (index === 0 ? ctx.moveTo(x, y) : ctx.lineTo(x, y)));
  ctx.closePath();
}

export function paintShape(ctx: CanvasRenderingContext2D, { shape, color }: Pick<Look, 'shape' | 'color'>, x: number, y: number, radius: number): void {
  ctx.beginPath();
  traceShape(ctx, shape, x, y, radius);
  ctx.lineWidth = Math.max(Math.min(3, radius * 0.45), radius * (shape === 'cross' ? 0.42 : 0.18));
  ctx.strokeStyle = ctx.fillStyle = color;
  if (shape === 'ring' || shape === 'outline' || shape === 'cross') ctx.stroke();
  else ctx.fill();
}

export function paintNumber(ctx: CanvasRenderingContext2D, { shape, color }: Look, node: number, x: number, y: number, radius: number): void {
  if (shape === 'cross' || shape === 'speck') return;
  const isHollow = shape === 'ring' || shape === 'outline';
  // Lines end at a node's center, and would strike out the number in a ring.
  if (isHollow) paintShape(ctx, { shape: 'disc', color: GROUND }, x, y, radius * 0.9);
  // A triangle has room only near its base, and a diamond only across its middle.
  const isTight = node > 9 && (shape === 'triangle' || shape === 'diamond');
  const drop = shape === 'triangle' ? (isTight ? 0.42 : 0.28) : 0.06;
  ctx.font = `600 ${Math.round(radius * (isTight ? 0.85 : 1.15))}px system-ui, sans-serif`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = isHollow || color === NAVY ? INK : GROUND;
  ctx.fillText(String(node), x, y + radius * drop);
}
