/** Lays out an incident's pages as terminal text, for both the `incident` command and watch mode. */
import { EARLY_SECOND, formatValue, peakOf, type Chart } from '../../course/incidents/dashboard.ts';
import type { IncidentPage } from '../../course/incidents/pages.ts';
import type { Table } from '../../course/incidents/tables.ts';
import { inline, join, line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';

interface Layout {
  readonly columns: number;
  readonly unicode: boolean;
}

/** From zero to the top of a chart's scale. */
const BLOCKS = '_▁▂▃▄▅▆▇█';
const ASCII_BLOCKS = '_.:-=+*#@';
const MAX_LABEL_WIDTH = 30;
const READING_WIDTH = 6;
/** A pipe has no width, but its reader usually has this. */
const DEFAULT_COLUMNS = 80;
const MIN_CHART_WIDTH = 20;
const TICK_SECONDS = [10, 20, 50, 100, 1_000];

/** Everything but the title. */
export function pageLines(page: IncidentPage, layout: Layout): Line[] {
  const { paragraphs = [], choices = [], charts, table, lines = [], notes = [] } = page;
  const parts = [
    proseLines(paragraphs, layout.columns),
    choices.map((text, index) => line(`  ${index + 1}  ${text}`)),
    charts === undefined ? [] : chartLines(charts, layout),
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

/** One row per chart, on a common time axis. In a narrow window, each label has a row of its own. */
function chartLines(charts: readonly Chart[], { columns, unicode }: Layout): Line[] {
  const seconds = charts[0]?.values.length ?? 0;
  const labels = charts.map(({ label }) => inline(label));
  const longest = Math.min(MAX_LABEL_WIDTH, Math.max(0, ...labels.map(({ length }) => length)));
  const available = (Number.isFinite(columns) ? columns : DEFAULT_COLUMNS) - 3 * READING_WIDTH - 2;
  const labelWidth = available - longest - 1 >= MIN_CHART_WIDTH ? longest + 1 : 0;
  const width = Math.max(1, Math.min(seconds, available - labelWidth));
  const readings = (...cells: string[]): string => cells.map((cell) => cell.padStart(READING_WIDTH)).join('');
  const indent = ' '.repeat(labelWidth + 1);
  const heading = indent + timeAxis(seconds, width) + readings(`${EARLY_SECOND} s`, 'peak', `${seconds} s`);
  const rows = charts.flatMap((chart, index) => {
    const { values } = chart;
    const label = labels[index]!;
    const figures = readings(...[values[EARLY_SECOND - 1], peakOf(values), values.at(-1)].map(formatValue));
    const curve = join(...sparkline(chart, width, unicode ? BLOCKS : ASCII_BLOCKS), line(figures));
    if (label.length >= labelWidth) return [line(` ${label}`), join(line(indent), curve)];
    return [join(line(` ${label.padEnd(labelWidth)}`), curve)];
  });
  return [line(heading, 'bold'), ...rows];
}

function timeAxis(seconds: number, width: number): string {
  const interval = TICK_SECONDS.find((each) => (each * width) / seconds >= 4) ?? seconds;
  let axis = '0s';
  for (let second = interval; second < seconds; second += interval) {
    const column = Math.floor(((second - 1) * width) / seconds);
    if (column + String(second).length < width) axis = axis.padEnd(column) + String(second);
  }
  return axis.padEnd(width).slice(0, width);
}

/** A column shows the highest of its seconds, so that a brief event is never lost. */
function sparkline({ values, top, limit = Infinity }: Chart, width: number, blocks: string): Line[] {
  const columnOf = (index: number): number => Math.floor((index * width) / values.length);
  return Array.from({ length: width }, (_, column) => {
    const measured = values.filter((value, index) => value !== undefined && columnOf(index) === column);
    if (measured.length === 0) return line(' ');
    const value = peakOf(measured);
    const level = value === 0 ? 0 : Math.max(1, Math.round((value / top) * (blocks.length - 1)));
    return line(blocks[level]!, value > limit ? 'bad' : value === 0 ? 'dim' : 'accent');
  });
}
