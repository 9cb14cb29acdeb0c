/** The live cluster view: one row per process, with its real state apart from what it believes. */
import type { NodeId } from '../../gossip/types.ts';
import { beside, cut, cutMark, fit, join, line, type Line } from '../../platform/text/line.ts';
import { BELIEF_CODES } from '../../recording/recording.ts';
import { beliefsAbout, isDown } from '../../recording/reading.ts';
import { symbolOf, valueTags } from '../../view/glyphs.ts';
import { chartBlock, type FrameContext } from './context.ts';
import { upOrPaused } from '../../view/topics/believer.ts';

const TABLE_WIDTH = 70;
const MIN_CHART_WIDTH = 36;
const MAX_CHART_ROWS = 14;
const NAME_WIDTH = 12;
const STATE_WIDTH = 12;
const VALUE_WIDTH = 14;
const TIGHT_VALUE_WIDTH = 8;
/** In a low window, the table is split into columns of at least this width. */
const MIN_COLUMN_WIDTH = 26;

export function drawMemberTable(context: FrameContext, rows: number): Line[] {
  const { columns } = context.size;
  const { nodes } = context.film.scenario;
  if (nodes >= rows && Math.ceil(nodes / rows) * MIN_COLUMN_WIDTH <= columns) return inColumns(context, rows);
  const table = tableRows(context, rows).map((row) => cut(row, columns, cutMark(context.options.unicode)));
  const chartWidth = columns - TABLE_WIDTH - 3;
  if (chartWidth < MIN_CHART_WIDTH) {
    const chart = chartBlock(context, columns - 3, Math.min(MAX_CHART_ROWS, rows - table.length - 1));
    return chart.length === 0 ? table : [...table, [], ...chart.map((row) => join(line(' '), row))];
  }
  return beside(
    { lines: table.map((row) => cut(row, TABLE_WIDTH, cutMark(context.options.unicode))), columns: TABLE_WIDTH + 2 },
    { lines: chartBlock(context, chartWidth, Math.min(MAX_CHART_ROWS, rows)), columns: chartWidth },
  );
}

/** Every node, without the heading. */
function inColumns(context: FrameContext, rows: number): Line[] {
  const { nodes } = context.film.scenario;
  const count = Math.ceil(nodes / rows);
  const height = Math.ceil(nodes / count);
  const width = Math.floor(context.size.columns / count);
  const cells = memberRows(context, true).map((row) => fit(cut(row, width, cutMark(context.options.unicode)), width));
  return Array.from({ length: height }, (_, row) => join(...cells.filter((_cell, node) => node % height === row)));
}

/** Beside the network, the nodes show their values themselves. */
function hasValueColumn({ film, isNetwork }: FrameContext): boolean {
  return film.values.length > 0 && !isNetwork;
}

function memberRows(context: FrameContext, isTight: boolean): Line[] {
  const { film, settled, options } = context;
  const frame = film.frames[settled]!;
  const values = valueTags(film, settled);
  const beliefs = film.subjects.map((subject) => beliefsAbout(film, subject, frame.round));
  const believed = (node: NodeId, code: number): NodeId[] =>
    film.subjects.filter((peer, i) => peer !== node && beliefs[i]![node] === code).sort((a, b) => a - b);

  return Array.from({ length: film.scenario.nodes }, (_, node) => {
    const isSelected = node === options.mark;
    const name = line(` ${isSelected ? '>' : ' '} node ${node}`.padEnd(NAME_WIDTH), isSelected ? 'bold' : 'plain');
    if (isDown(frame, node)) return join(name, line('DOWN', 'dead'));
    const state = upOrPaused(film, node);
    const view = describeView(believed(node, BELIEF_CODES.dead), believed(node, BELIEF_CODES.suspect));
    const condition = line(state, state === 'up' ? 'other' : symbolOf('paused', false).style);
    const tag = values[node];
    const text = tag?.texts.find(({ length }) => length < (isTight ? TIGHT_VALUE_WIDTH : VALUE_WIDTH));
    const value = text === undefined ? [] : line(text, tag!.style);
    if (isTight) return join(name, condition, line(value.length > 0 ? ' ' : ''), value, line(', '), view);
    return join(name, fit(condition, STATE_WIDTH), hasValueColumn(context) ? fit(value, VALUE_WIDTH) : [], view);
  });
}

function tableRows(context: FrameContext, rows: number): Line[] {
  const { nodes } = context.film.scenario;
  const count = nodes < rows ? nodes : Math.max(1, rows - 2);
  const first = Math.max(0, Math.min(nodes - count, (context.options.mark ?? 0) - Math.floor(count / 2)));
  const members = memberRows(context, false).slice(first, first + count);
  const holds = hasValueColumn(context) ? 'holds'.padEnd(VALUE_WIDTH) : '';
  const heading = line(`${''.padEnd(NAME_WIDTH)}${'real state'.padEnd(STATE_WIDTH)}${holds}view of its peers`, 'dim');
  const more = count < nodes ? [line(`   ${nodes - count} more: the arrow keys scroll`, 'dim')] : [];
  return [heading, ...members, ...more].slice(0, rows);
}

function describeView(dead: readonly NodeId[], suspects: readonly NodeId[]): Line {
  if (dead.length + suspects.length === 0) return line('sees no failures', 'dim');
  return join(
    dead.length > 0 ? line(`dead: ${dead.join(',')}`, symbolOf('aware', false).style) : [],
    dead.length > 0 && suspects.length > 0 ? line('; ') : [],
    suspects.length > 0 ? line(`suspects ${suspects.join(',')}`, 'suspect') : [],
  );
}
