import type { Line } from './curves.ts';
import type { Layer } from './surface.ts';
import { FAINT, INK, MUTED } from './palette.ts';

export interface Curve {
  readonly lines: readonly Line[];
  readonly rounds: number;
  /** Where the playhead stands. */
  readonly position: number;
  /** What the top stands for; a share if nothing. */
  readonly top?: number | undefined;
  /** False if a legend elsewhere names the lines. */
  readonly hasKey?: boolean;
  /** Writes the first line's count above each round. */
  readonly isLabeled?: boolean;
}

/** The room around the lines. */
export const LEFT = 88;
export const RIGHT = 14;
export const BOTTOM = 40;
/** A row of the key above the lines. */
const KEY = 31;
/** The piece of a line that stands before its name. */
const DASH = 26;
const GAP = 20;
/** From number to number below the lines: so many rounds, and at least so many pixels. */
const GAPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];
const LABEL = 56;
/** In less there is nothing to see. */
export const LEAST_HEIGHT = 100;
export const FONT = '24px system-ui, "Segoe UI", "DejaVu Sans", sans-serif';

interface Place {
  readonly line: Line;
  readonly x: number;
  readonly y: number;
}

/** From rounds and shares to pixels. */
interface Scale {
  readonly x: (round: number) => number;
  readonly y: (share: number) => number;
}

/** Draws shares over rounds, each line with its name and a dash of its own. What does not grow is on `still`. */
export function paintCurve(ctx: CanvasRenderingContext2D, width: number, height: number, curve: Curve, still: Layer): void {
  ctx.clearRect(0, 0, width, height);
  if (height < LEAST_HEIGHT) return;
  ctx.font = FONT;
  const { lines, rounds, top, position } = curve;
  const key = curve.hasKey === false ? [] : placeKey(ctx, width, lines);
  const head = (curve.isLabeled === true ? KEY : 14) + KEY * (1 + (key.at(-1)?.y ?? -1));
  const scale: Scale = {
    x: (round) => LEFT + (round / rounds) * (width - LEFT - RIGHT),
    y: (share) => head + (1 - share) * (height - head - BOTTOM),
  };
  const shows = [rounds, top, head, ...lines.flatMap(({ name, color, shares, grows }) => [name, color, ...(grows ? [] : shares)])];
  still.put(ctx, width, height, shows, (kept) => {
    kept.font = FONT;
    paintAxes(kept, width, curve, scale);
    for (const line of lines) if (!line.grows) strokeLine(kept, line, line.shares.slice(0, rounds + 1), (_, round) => scale.x(round), scale.y);
    for (const place of key) paintName(kept, place);
  });
  paintPlayhead(ctx, scale.x(Math.min(position, rounds)), scale);
  for (const line of [...lines].reverse()) {
    if (line.grows) strokeLine(ctx, line, upTo(line.shares, position), (_, round) => scale.x(Math.min(round, position)), scale.y);
  }
  ctx.setLineDash([]);
  if (curve.isLabeled !== true) return;
  ctx.fillStyle = INK;
  ctx.textAlign = 'right';
  ctx.textBaseline = 'bottom';
  for (const [round, share] of lines[0]!.shares.slice(0, Math.floor(position) + 1).entries()) {
    ctx.fillText(String(Math.round(share * (top ?? 100))), scale.x(round) + (round === 0 ? 18 : 6), scale.y(share) - 5);
  }
}

function strokeLine(ctx: CanvasRenderingContext2D, { color, width, dash }: Line, shares: readonly number[], x: (share: number, round: number) => number, y: Scale['y']): void {
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.setLineDash([...dash]);
  ctx.beginPath();
  shares.forEach((share, round) => ctx.lineTo(x(share, round), y(share)));
  ctx.stroke();
}

/** The shares up to the playhead. Half-way through a round the line is half-way there. */
function upTo(shares: readonly number[], position: number): number[] {
  const whole = Math.floor(position);
  const drawn = shares.slice(0, whole + 1);
  const next = shares[whole + 1];
  if (next !== undefined && position > whole) drawn.push(shares[whole]! + (position - whole) * (next - shares[whole]!));
  return drawn;
}

function paintAxes(ctx: CanvasRenderingContext2D, width: number, { rounds, top }: Curve, { x, y }: Scale): void {
  ctx.strokeStyle = FAINT;
  ctx.fillStyle = MUTED;
  ctx.lineWidth = 1;
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'right';
  for (const share of [0, 0.5, 1]) {
    ctx.beginPath();
    ctx.moveTo(LEFT, y(share));
    ctx.lineTo(width - RIGHT, y(share));
    ctx.stroke();
    ctx.fillText(top === undefined ? `${share * 100}%` : String(Math.round(share * top)), LEFT - 8, y(share));
  }
  ctx.textAlign = 'center';
  const gap = GAPS.find((each) => x(each) - x(0) > LABEL) ?? rounds;
  const end = width - RIGHT - ctx.measureText('round').width;
  for (let round = gap; x(round) < end - LABEL / 2; round += gap) ctx.fillText(String(round), x(round), y(0) + 24);
  ctx.textAlign = 'right';
  ctx.fillText('round', width - RIGHT, y(0) + 24);
}

function paintPlayhead(ctx: CanvasRenderingContext2D, x: number, { y }: Scale): void {
  ctx.beginPath();
  ctx.lineWidth = 1;
  ctx.setLineDash([]);
  ctx.strokeStyle = MUTED;
  ctx.moveTo(x, y(0));
  ctx.lineTo(x, y(1));
  ctx.stroke();
}

/** Where the names of the lines stand above them, in as many rows as they need. */
function placeKey(ctx: CanvasRenderingContext2D, width: number, lines: readonly Line[]): Place[] {
  let [x, y] = [0, 0];
  return lines.map((line) => {
    const needed = DASH + 6 + ctx.measureText(line.name).width;
    if (x > 0 && x + needed > width - RIGHT) [x, y] = [0, y + 1];
    const place = { line, x, y };
    x += needed + GAP;
    return place;
  });
}

/** The name of a line, behind a piece of it. */
function paintName(ctx: CanvasRenderingContext2D, { line: { name, color, width, dash }, x, y }: Place): void {
  const middle = 15 + y * KEY;
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.setLineDash([...dash]);
  ctx.beginPath();
  ctx.moveTo(x, middle);
  ctx.lineTo(x + DASH, middle);
  ctx.stroke();
  ctx.setLineDash([]);
  ctx.fillStyle = INK;
  ctx.fillText(name, x + DASH + 6, middle);
}
