import type { Line, Size } from '../platform/text/line.ts';
import { painter } from './paint.ts';
import { CLEAR_ALL, framed } from './screen.ts';

/** A screen, and when it appears. */
export interface TimedFrame {
  readonly lines: readonly Line[];
  readonly seconds: number;
}

/** Frames as a recording in the second format of asciinema: a header, then what is written and when. */
export function toCast(frames: readonly TimedFrame[], size: Size, title: string): string {
  const paint = painter(3);
  const header = { version: 2, width: size.columns, height: size.rows, title };
  const events = frames.map(({ lines, seconds }, i) => [seconds, 'o', (i === 0 ? CLEAR_ALL : '') + framed(frames[i - 1]?.lines ?? [], lines, paint)]);
  return `${[header, ...events].map((each) => JSON.stringify(each)).join('\n')}\n`;
}
