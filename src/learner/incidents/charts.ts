/** Draws an incident's dashboard as rows of text. */
import { formatValue, peakOf, type Chart, type Dashboard } from '../../course/incidents/dashboard.ts';
import { inline, join, line, type Line, type Style } from '../../platform/text/line.ts';

export interface Layout {
  readonly columns: number;
  readonly unicode: boolean;
}

interface Reading {
  readonly heading: string;
  readonly of: (values: Chart['values']) => number | undefined;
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
const MIN_TICK_COLUMNS = 4;
const WITH_REMEDY = '  with the remedy';

/**
 * The time axis, and then a row for each chart. A remedy's run gets a second row, on the same scale. In a narrow
 * window, each label has a row of its own.
 */
export function drawDashboard(dashboard: Dashboard, { columns, unicode }: Layout): Line[] {
  const { charts, seconds, remedyAt } = dashboard;
  const readings = readingsOf(dashboard);
  const cells = (textOf: (reading: Reading) => string): string =>
    readings.map((each) => textOf(each).padStart(Math.max(READING_WIDTH, each.heading.length + 1))).join('');
  const headings = cells(({ heading }) => heading);
  const longest = Math.min(MAX_LABEL_WIDTH, Math.max(0, ...charts.map(({ label }) => inline(label).length)));
  const available = (Number.isFinite(columns) ? columns : DEFAULT_COLUMNS) - headings.length - 2;
  const labelWidth = available - longest - 1 >= MIN_CHART_WIDTH ? longest + 1 : 0;
  const width = Math.max(1, Math.min(seconds, available - labelWidth));
  const columnOf = (second: number): number => Math.floor(((second - 1) * width) / seconds);
  const indent = ' '.repeat(labelWidth + 1);

  /** A column shows the highest of its seconds, so that a brief event is never lost. */
  function row(label: string, values: Chart['values'], { top, limit = Infinity }: Chart, from: number): Line[] {
    const blocks = unicode ? BLOCKS : ASCII_BLOCKS;
    const curve = Array.from({ length: width }, (_, column) => {
      const measured = values.filter((value, index) => value !== undefined && columnOf(index + 1) === column);
      if (measured.length === 0) return line(' ');
      const value = peakOf(measured);
      const level = value === 0 ? 0 : Math.max(1, Math.round((value / top) * (blocks.length - 1)));
      const style: Style = value > limit ? 'bad' : 'accent';
      return line(blocks[level]!, value === 0 || column < columnOf(from) ? 'dim' : style);
    });
    const drawn = join(...curve, line(cells(({ of }) => formatValue(of(values)))));
    if (label.length >= labelWidth) return [line(` ${label}`), join(line(indent), drawn)];
    return [join(line(` ${label.padEnd(labelWidth)}`), drawn)];
  }

  const axis = timeAxis(seconds, width, columnOf);
  const rows = charts.flatMap((chart) => {
    const { values, without } = chart;
    if (without === undefined) return row(inline(chart.label), values, chart, 1);
    return [...row(inline(chart.label), without, chart, Infinity), ...row(WITH_REMEDY, values, chart, remedyAt!)];
  });
  if (remedyAt === undefined) return [line(indent + axis + headings, 'bold'), ...rows];
  const [mark, at] = [unicode ? '▼' : 'v', columnOf(remedyAt)];
  // The mark replaces any tick that it would touch.
  const clear = axis.replace(/\S+/g, (tick, start: number) =>
    start <= at + 1 && at <= start + tick.length ? ' '.repeat(tick.length) : tick,
  );
  const key = ` ${mark} remedy ${remedyAt === 1 ? 'from the start' : `at ${remedyAt} s`}`;
  const heading = line(
    (key.length < indent.length ? key.padEnd(indent.length) : indent) +
      clear.slice(0, at) +
      mark +
      clear.slice(at + 1) +
      headings,
    'bold',
  );
  return [heading, ...(key.length < indent.length ? [] : [line(key)]), ...rows];
}

function readingsOf({ onset, remedyAt, seconds }: Dashboard): Reading[] {
  const before: Reading[] =
    onset === undefined ? [] : [{ heading: `before ${onset} s`, of: (values) => values[onset - 2] }];
  const end = remedyAt === undefined ? `${seconds} s` : 'end';
  return [...before, { heading: 'peak', of: peakOf }, { heading: end, of: (values) => values.at(-1) }];
}

function timeAxis(seconds: number, width: number, columnOf: (second: number) => number): string {
  const interval = TICK_SECONDS.find((each) => (each * width) / seconds >= MIN_TICK_COLUMNS) ?? seconds;
  let axis = '0s';
  for (let second = interval; second < seconds; second += interval) {
    const column = columnOf(second);
    if (column + String(second).length < width) axis = axis.padEnd(column) + String(second);
  }
  return axis.padEnd(width).slice(0, width);
}
