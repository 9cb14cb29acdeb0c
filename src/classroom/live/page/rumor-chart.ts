import { FAINT, INK, MUTED, ORANGE } from '../../../canvas/draw/palette.ts';
import type { Curve } from '../view-types.ts';

const MIN_SECONDS = 8;
const [LEFT, TOP, BOTTOM] = [2, 1.4, 1.6];

/** Draws a step chart of how many members had heard the rumor over time. */
export function paintRumorChart(
  ctx: CanvasRenderingContext2D,
  width: number,
  height: number,
  { times, of: total }: Curve,
  fontSize: number,
): void {
  const seconds = Math.max(MIN_SECONDS, Math.ceil(times.at(-1) ?? 0));
  const x = (second: number): number => LEFT * fontSize + (second / seconds) * (width - (LEFT + 1) * fontSize);
  const y = (count: number): number =>
    height - BOTTOM * fontSize - (count / total) * (height - (TOP + BOTTOM) * fontSize);
  ctx.clearRect(0, 0, width, height);
  ctx.font = `${fontSize}px system-ui, "DejaVu Sans", sans-serif`;
  ctx.fillStyle = MUTED;
  ctx.textAlign = 'center';
  const tickInterval = seconds > 12 ? 5 : 2;
  for (let second = 0; second <= seconds; second += tickInterval)
    ctx.fillText(`${second} s`, x(second), height - 0.3 * fontSize);
  ctx.textAlign = 'right';
  ctx.fillText(String(total), (LEFT - 0.4) * fontSize, y(total) + fontSize / 3);
  ctx.strokeStyle = FAINT;
  ctx.lineWidth = 1.5;
  ctx.strokeRect(x(0), y(total), x(seconds) - x(0), y(0) - y(total));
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
  ctx.fillText(`${times.length} of ${total} after ${last.toFixed(1)} s`, x(0), fontSize);
}
