import type { Entry, Key } from '../../view/glyphs.ts';
import { cut, fit, join, line, widthOf, type Line, type Style } from '../../platform/text/line.ts';

const MIN_BAR_COLUMNS = 8;
const MAX_BAR_COLUMNS = 60;

/** Dim the rows whose count is 0, unless that is good news. */
function styleOf({ style, count }: Key): Style {
  return count === 0 && style !== 'good' ? 'dim' : style;
}

/** What the shapes mean, one a row, with the counts right-aligned. */
export function legendColumn(legend: readonly Key[], columns: number): Line[] {
  return legend.map((entry) => {
    const { text, meaning, count } = entry;
    const style = styleOf(entry);
    const number = String(count ?? '');
    const room = columns - number.length - 1;
    return join(fit(cut(line(`${text} ${meaning}`.trimStart(), style), room, '...'), room), line(` ${number}`, style));
  });
}

/** The same in one row. To fit, it drops the unused symbols, then the counts, and then the last symbols. */
export function legendRow(legend: readonly Key[], columns: number): Line {
  const counted = (entry: Key): Line =>
    line(`${entry.text} ${entry.meaning}${entry.count === undefined ? '' : `: ${entry.count}`}`, styleOf(entry));
  const inUse = legend.filter(({ count }) => count !== 0);
  const grayLast = inUse.toSorted((a, b) => Number(a.style === 'dim') - Number(b.style === 'dim'));
  const bare = grayLast.map((entry) => line(`${entry.text} ${entry.meaning}`, styleOf(entry)));
  const shortened = bare.map((_, dropped) =>
    rowOf([...bare.slice(0, bare.length - dropped), ...(dropped > 0 ? [line('...', 'dim')] : [])], 2),
  );
  const rows = [
    rowOf(legend.map(counted), 3),
    rowOf(inUse.map(counted), 3),
    rowOf(inUse.map(counted), 2),
    ...shortened,
  ];
  return rows.find((row) => widthOf(row) <= columns) ?? [];
}

/** The same as a bar chart. */
export function legendBars(legend: readonly Entry[], columns: number, unicode: boolean): Line[] {
  const total = legend.reduce((sum, { count }) => sum + count, 0);
  const labels = Math.min(
    columns - MIN_BAR_COLUMNS,
    Math.max(...legend.map(({ meaning }) => meaning.length)) + String(total).length + 4,
  );
  return legendColumn(legend, labels).map((label, i) => {
    const { count, style } = legend[i]!;
    const length = Math.ceil((count / total) * Math.min(MAX_BAR_COLUMNS, columns - labels - 3));
    return join(line(' '), label, line(` ${(unicode ? '⠶' : '=').repeat(Math.max(0, length))}`, style));
  });
}

function rowOf(entries: readonly Line[], gap: number): Line {
  return join(...entries.flatMap((entry, i) => [line(' '.repeat(i === 0 ? 1 : gap)), entry]));
}
