/** Lays out an incident's pages as terminal text, for both the `incident` command and watch mode. */
import type { IncidentPage } from '../../course/incidents/pages.ts';
import type { Table } from '../../course/incidents/tables.ts';
import { inline, line, type Line } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { drawDashboard, type Layout } from './charts.ts';

/** Everything but the title. */
export function pageLines(page: IncidentPage, layout: Layout): Line[] {
  const { paragraphs = [], choices = [], dashboard, table, lines = [], notes = [] } = page;
  const parts = [
    dashboard === undefined ? [] : drawDashboard(dashboard, layout),
    proseLines(paragraphs, layout.columns),
    choices.map((text, index) => line(`  ${index + 1}  ${text}`)),
    table === undefined ? [] : tableLines(table),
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
function tableLines({ headings, rows }: Table): Line[] {
  const cells = [headings, ...rows].map((row) => row.map(inline));
  const widths = headings.map((_, column) => Math.max(...cells.map((row) => row[column]!.length)));
  const pad = (cell: string, column: number): string => cell[column === 0 ? 'padEnd' : 'padStart'](widths[column]!);
  return cells.map((row, index) => line(` ${row.map(pad).join('  ')}`, index === 0 ? 'bold' : 'plain'));
}
