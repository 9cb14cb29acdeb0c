/** A drawing surface for lines and text. Lines use Braille, which has 2 by 4 dots in a cell, or else ASCII. */
import type { Line, Style } from '../platform/text/line.ts';

/** In cells from the top left corner. The middle of the first cell is 0.5, 0.5. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Pen {
  readonly style: Style;
  /** A cell has one color, so it shows only what has the highest rank. */
  readonly rank: number;
  /** 1 draws a solid line, and 3 draws every third dot. */
  readonly spacing?: number;
}

const BRAILLE = 0x2800;
const DOT_BITS = [
  [0x01, 0x02, 0x04, 0x40],
  [0x08, 0x10, 0x20, 0x80],
] as const;
/** How many dots on each side of a point give its direction. */
const DIRECTION_SPAN = 2;

/** Points along a quadratic Bézier curve, about one dot apart. */
export function traceCurve(from: Point, control: Point, to: Point): Point[] {
  const samples = 4 * Math.ceil(dotsBetween(from, control) + dotsBetween(control, to));
  const points = [from];
  let previous = from;
  let traveled = 0;
  for (let i = 1; i <= samples; i++) {
    const t = i / samples;
    const [b, c] = [2 * t * (1 - t), t ** 2];
    // Relative to the start, so that rounding errors cannot move a straight line between two columns of dots.
    const x = from.x + b * (control.x - from.x) + c * (to.x - from.x);
    const y = from.y + b * (control.y - from.y) + c * (to.y - from.y);
    const point = { x, y };
    traveled += dotsBetween(previous, point);
    previous = point;
    if (traveled >= points.length) points.push(point);
  }
  return points;
}

function dotsBetween(a: Point, b: Point): number {
  return Math.max(2 * Math.abs(a.x - b.x), 4 * Math.abs(a.y - b.y));
}

export class Sketch {
  readonly columns: number;
  readonly rows: number;
  readonly unicode: boolean;
  readonly #dots: Uint8Array;
  readonly #ranks: Uint8Array;
  readonly #texts: (string | undefined)[];
  readonly #styles: Style[];

  constructor(columns: number, rows: number, unicode: boolean) {
    this.columns = columns;
    this.rows = rows;
    this.unicode = unicode;
    this.#dots = new Uint8Array(columns * rows);
    this.#ranks = new Uint8Array(columns * rows);
    this.#texts = Array<string | undefined>(columns * rows);
    this.#styles = Array<Style>(columns * rows).fill('plain');
  }

  /** Draws the points from index `first` up to, but not including, `end`. */
  stroke(points: readonly Point[], first: number, end: number, pen: Pen): void {
    const { spacing = 1 } = pen;
    for (let i = Math.ceil(first / spacing) * spacing; i < end; i += spacing) {
      const { x, y } = points[i]!;
      const text = this.unicode ? undefined : spacing > 1 ? ':' : characterAt(points, i);
      const cell = text === '' ? undefined : this.#claim(x, y, pen);
      if (cell === undefined) continue;
      if (text === undefined) this.#dots[cell]! |= DOT_BITS[Math.floor(2 * x) % 2]![Math.floor(4 * y) % 4]!;
      else this.#texts[cell] = text;
    }
  }

  /** An arrowhead at one of the points, in the direction of the line there. */
  arrowhead(points: readonly Point[], index: number, pen: Pen): void {
    const { x, y } = directionAt(points, index);
    const [right, left, down, up] = this.unicode ? '▸◂▾▴' : '><v^';
    const head = Math.abs(x) >= Math.abs(y) ? (x > 0 ? right : left) : y > 0 ? down : up;
    this.text(points[index]!, head!, pen);
  }

  /** Every character must be one column wide. */
  text({ x, y }: Point, text: string, pen: Pen): void {
    for (let i = 0; i < text.length; i++) {
      const cell = this.#claim(x + i, y, pen);
      if (cell !== undefined) this.#texts[cell] = text[i];
    }
  }

  lines(): Line[] {
    return Array.from({ length: this.rows }, (_, row) => {
      const spans: { text: string; style: Style }[] = [];
      for (let cell = row * this.columns; cell < (row + 1) * this.columns; cell++) {
        const dots = this.#dots[cell]!;
        const text = this.#texts[cell] ?? (dots === 0 ? ' ' : String.fromCharCode(BRAILLE + dots));
        const style = this.#styles[cell]!;
        const last = spans.at(-1);
        if (last?.style === style) last.text += text;
        else spans.push({ text, style });
      }
      return spans;
    });
  }

  /** Returns the cell at a position, unless it is outside the sketch or holds something of a higher rank. */
  #claim(x: number, y: number, { rank, style }: Pen): number | undefined {
    if (x < 0 || y < 0 || x >= this.columns || y >= this.rows) return undefined;
    const cell = Math.floor(y) * this.columns + Math.floor(x);
    if (rank < this.#ranks[cell]!) return undefined;
    if (rank > this.#ranks[cell]!) {
      this.#dots[cell] = 0;
      this.#texts[cell] = undefined;
    }
    this.#ranks[cell] = rank;
    this.#styles[cell] = style;
    return cell;
  }
}

/** Measured in dots, which are about as wide as they are high. */
function directionAt(points: readonly Point[], index: number): Point {
  const before = points[Math.max(0, index - DIRECTION_SPAN)]!;
  const after = points[Math.min(points.length - 1, index + DIRECTION_SPAN)]!;
  return { x: 2 * (after.x - before.x), y: 4 * (after.y - before.y) };
}

/** A shallow line shows its height within the cell. A steep one has one character per row, and is empty elsewhere. */
function characterAt(points: readonly Point[], index: number): string {
  const { x, y } = directionAt(points, index);
  const quarter = Math.floor(4 * points[index]!.y) % 4;
  if (Math.abs(y) < 1.1 * Math.abs(x)) return "'--_"[quarter]!;
  if (quarter !== 2) return '';
  if (Math.abs(y) > 3.5 * Math.abs(x)) return '|';
  return x * y > 0 ? '\\' : '/';
}
