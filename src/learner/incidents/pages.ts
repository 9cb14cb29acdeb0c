/** Lays out an incident's pages as terminal text, for both the `incident` command and watch mode. */
import type { IncidentPage } from '../../course/incidents/pages.ts';
import type { Table } from '../../course/incidents/tables.ts';
import { inline, line, type Line } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { drawDashboard, type Layout } from './charts.ts';

/** In a table that is too wide, a heading wraps at about this width, and the first column keeps at least as much. */
const NARROW_COLUMN = 14;

/** Everything but the title. */
export function pageLines(page: IncidentPage, layout: Layout): Line[] {
  const { paragraphs = [], choices = [], dashboard, table, lines = [], notes = [] } = page;
  const parts = [
    dashboard === undefined ? [] : drawDashboard(dashboard, layout),
    proseLines(paragraphs, layout.columns),
    choices.map((text, index) => line(`  ${index + 1}  ${text}`)),
    table === undefined ? [] : tableLines(table, layout.columns),
    lines.map((text) => line(` ${inline(text)}`)),
    notes.filter((text) => text !== '').map((text) => line(` ${text}`, 'dim')),
  ];
  return parts.flatMap((part) => (part.length === 0 ? [] : [[], ...part])).slice(1);
}

/** Markdown paragraphs as plain text. A link's address follows its paragraph, so that wrapping keeps it whole. */
function proseLines(paragraphs: readonly string[], columns: number): Line[] {
  const link = /\[([^\]]+)\]\(([^)]+)\)/g;
  const rows = paragraphs.flatMap((paragraph) => {
    const addresses = [...paragraph.matchAll(link)].map(([, , address]) => address!);
    const text = paragraph.replace(link, '$1').replaceAll('**', '');
    return ['', ...[text, ...addresses].flatMap((each) => wrap(`  ${each}`, columns))];
  });
  return rows.slice(1).map((row) => line(row));
}

/** The first column is aligned left, and the others right. */
function tableLines({ headings, rows }: Table, columns: number): Line[] {
  const cells = [headings, ...rows].map((row) => row.map(inline));
  const widths = columnWidths(cells, columns);
  const pad = (cell: string, column: number): string => cell[column === 0 ? 'padEnd' : 'padStart'](widths[column]!);
  return cells.flatMap((row, index) => {
    const wrapped = row.map((cell, column) => wrap(cell, widths[column]!));
    const height = Math.max(...wrapped.map(({ length }) => length));
    return Array.from({ length: height }, (_, at) => {
      const text = wrapped.map((parts, column) => pad(parts[at] ?? '', column)).join('  ');
      return line(` ${text}`.trimEnd(), index === 0 ? 'bold' : 'plain');
    });
  });
}

/** The first row has the headings. A figure is never wrapped. */
function columnWidths([headings = [], ...rows]: readonly (readonly string[])[], columns: number): number[] {
  const totalOf = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width + 2, -1);
  const figures = headings.map((_, column) => Math.max(0, ...rows.map((row) => row[column]!.length)));
  const natural = headings.map(({ length }, column) => Math.max(length, figures[column]!));
  if (totalOf(natural) <= columns) return natural;
  const [first = 0, ...others] = natural.map((width, column) =>
    Math.max(Math.min(width, NARROW_COLUMN), figures[column]!),
  );
  const room = columns - totalOf([0, ...others]);
  return [Math.min(first, Math.max(NARROW_COLUMN, room)), ...others];
}
