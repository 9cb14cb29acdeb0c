import type { Entry } from './glyphs.ts';
import { fit, join, line, widthOf, type Line, type Style } from '../terminal/line.ts';

/** Dim the rows whose count is 0. */
function styleOf({ style, count }: Entry): Style {
  return count === 0 ? 'dim' : style;
}

/** What the shapes mean, one a row, with the counts right-aligned. */
export function legendColumn(legend: readonly Entry[], heading: string | undefined, columns: number): Line[] {
  const rows = legend.map((entry) => {
    const { text, meaning, count } = entry;
    const style = styleOf(entry);
    const number = String(count);
    const words = fit(line(`${text} ${meaning}`, style), columns - number.length - 1);
    return join(words, line(` ${number}`, style));
  });
  return heading === undefined ? rows : [line(heading, 'dim'), ...rows];
}

/** The same in one row: in full, or in short, or as many signs as fit without their counts. */
export function legendRow(legend: readonly Entry[], columns: number): Line {
  const full = rowOf(legend.map((entry) => line(`${entry.text} ${entry.meaning}: ${entry.count}`, styleOf(entry))), 3);
  if (widthOf(full) <= columns) return full;
  const short = legend.map((entry) => line(`${entry.text} ${entry.short}: ${entry.count}`, styleOf(entry)));
  const counted = rowOf(short, 3);
  if (widthOf(counted) <= columns) return counted;
  const bare = legend.map((entry) => line(`${entry.text} ${entry.short}`, styleOf(entry)));
  const inUse = legend.filter(({ count }) => count > 0);
  if (widthOf(rowOf(bare, 1)) > columns && inUse.length < legend.length) return legendRow(inUse, columns);
  for (let kept = bare.length; kept > 0; kept--) {
    const row = [2, 1].map((gap) => rowOf(bare.slice(0, kept), gap)).find((each) => widthOf(each) <= columns);
    if (row !== undefined) return row;
  }
  return [];
}

function rowOf(entries: readonly Line[], gap: number): Line {
  return join(...entries.flatMap((entry, i) => [line(' '.repeat(i === 0 ? 1 : gap)), entry]));
}
