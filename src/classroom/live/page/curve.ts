import { FAINT, INK, MUTED, ORANGE } from '../../../canvas/draw/palette.ts';
import type { Curve } from '../view-parts.ts';

/** So many seconds are shown at least. */
const LEAST = 8;
const [LEFT, TOP, BOTTOM] = [2, 1.4, 1.6];

/** How many had heard the rumor by each second: a step for each of them. `size` is that of a letter. */
export function paintHeard(
  ctx: CanvasRenderingContext2D,
  width: number,
  height: number,
  { times, of: all }: Curve,
  size: number,
): void {
  const seconds = Math.max(LEAST, Math.ceil(times.at(-1) ?? 0));
  const x = (second: number): number => LEFT * size + (second / seconds) * (width - (LEFT + 1) * size);
  const y = (count: number): number => height - BOTTOM * size - (count / all) * (height - (TOP + BOTTOM) * size);
  ctx.clearRect(0, 0, width, height);
  ctx.font = `${size}px system-ui, "DejaVu Sans", sans-serif`;
  ctx.fillStyle = MUTED;
  ctx.textAlign = 'center';
  const every = seconds > 12 ? 5 : 2;
  for (let second = 0; second <= seconds; second += every) ctx.fillText(`${second} s`, x(second), height - 0.3 * size);
  ctx.textAlign = 'right';
  ctx.fillText(String(all), (LEFT - 0.4) * size, y(all) + size / 3);
  ctx.strokeStyle = FAINT;
  ctx.lineWidth = 1.5;
  ctx.strokeRect(x(0), y(all), x(seconds) - x(0), y(0) - y(all));
  ctx.strokeStyle = ORANGE;
  ctx.lineWidth = 3;
  ctx.beginPath();
  ctx.moveTo(x(0), y(0));
  times.forEach((time, i) => {
    ctx.lineTo(x(time), y(i));
    ctx.lineTo(x(time), y(i + 1));
  });
  ctx.stroke();
  const last = times.at(-1);
  if (last === undefined) return;
  ctx.fillStyle = INK;
  ctx.textAlign = 'left';
  ctx.fillText(`${times.length} of ${all} after ${last.toFixed(1)} s`, x(0), size);
}
