import { BOTTOM, FONT, LEAST_HEIGHT, LEFT, RIGHT } from './chart.ts';
import { GRAY, INK, MUTED } from './palette.ts';

export interface Bars {
  /** How often each node was called so far. */
  readonly calls: Uint32Array;
  readonly fanout: number;
  readonly rounds: number;
  /** The count at the top of the chart. */
  readonly top: number;
}

const TOP = 42;
const LABEL_WIDTH = 56;

/** Draws how often each node was called, against what a fair choice would give. */
export function paintBars(ctx: CanvasRenderingContext2D, width: number, height: number, { calls, fanout, rounds, top }: Bars): void {
  ctx.clearRect(0, 0, width, height);
  if (height < LEAST_HEIGHT) return;
  ctx.font = FONT;
  const fair = fanout * rounds;
  const y = (count: number): number => TOP + (1 - count / top) * (height - TOP - BOTTOM);
  const step = (width - LEFT - RIGHT) / calls.length;
  ctx.fillStyle = GRAY;
  calls.forEach((count, node) => ctx.fillRect(LEFT + node * step + step * 0.15, y(count), step * 0.7, y(0) - y(count)));
  ctx.strokeStyle = INK;
  ctx.setLineDash([7, 6]);
  ctx.lineWidth = 2;
  ctx.beginPath();
  ctx.moveTo(LEFT, y(fair));
  ctx.lineTo(width - RIGHT, y(fair));
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.fillStyle = INK;
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'left';
  ctx.fillText('times picked', 0, 15);
  ctx.textAlign = 'right';
  ctx.fillText(`expected: ${fair}`, width - RIGHT, 15);
  ctx.fillStyle = MUTED;
  ctx.fillText('0', LEFT - 8, y(0));
  ctx.fillText(String(fair), LEFT - 8, y(fair));
  ctx.textAlign = 'center';
  calls.forEach((_, node) => {
    if (calls.length <= 16 || node % (5 * Math.ceil(LABEL_WIDTH / (5 * step))) === 0) ctx.fillText(String(node), LEFT + (node + 0.5) * step, y(0) + 24);
  });
}
