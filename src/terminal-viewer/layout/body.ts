import type { Line } from '../../platform/text/line.ts';

/** The picture of a frame. It arranges panels in the rows that the frame gives it. */
export interface Body {
  readonly minRows: number;
  /** It gets this many rows before any optional text does. */
  readonly wantedRows: number;
  /** Returns undefined if the nodes do not fit. */
  draw(rows: number): Line[] | undefined;
}
