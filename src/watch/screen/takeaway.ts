/** Lays out a takeaway for watch mode, and for the commands that print a result once. */
import type { Takeaway } from '../../course/content/takeaways.ts';
import { inline, join, line, type Line } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';

const INDENT = '  ';

export function drawTakeaway(takeaway: Takeaway | undefined, columns = Infinity): Line[] {
  if (takeaway === undefined) return [];
  const { headline, points } = takeaway;
  const width = Math.max(...points.map(({ label }) => label.length), 0) + 2;
  const rows = points.flatMap(({ label, text }) =>
    wrap(inline(text), columns - INDENT.length - width).map((row, index) =>
      join(line(INDENT + (index === 0 ? label || '-' : '').padEnd(width), 'dim'), line(row)),
    ),
  );
  return [line(INDENT + inline(headline), 'bold'), ...rows];
}
