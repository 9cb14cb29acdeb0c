/** Arranges the network with its legend, and with the timeline and the chart where they fit. */
import type { Recording } from '../../recording/recording.ts';
import { sceneOf } from '../../recording/views/scene.ts';
import { beside, cut, join, line, widthOf, type Line, type Size } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { header, roundLabel } from '../panels/header.ts';
import { legendBars, legendColumn, legendRow } from '../panels/legend.ts';
import { drawMemberTable } from '../panels/member-table.ts';
import { filled } from '../panels/messages.ts';
import { drawPickBars } from '../panels/pick-bars.ts';
import { chartBlock, rasterBlock, type FrameContext } from '../panels/context.ts';
import { drawsNetwork, MIN_RING_ROWS, ringSize, rowSpacing } from '../panels/network/geometry.ts';
import { drawNetwork, restsOnOutcome, type NetworkPanel } from '../panels/network/panel.ts';
import type { Body } from './body.ts';
import { comparedFigures } from '../../recording/story/gain.ts';
import { spotlightCards } from '../../recording/story/spotlight.ts';
import { columnsOf } from '../../platform/text/width.ts';
import { drawCards } from '../close-up/cards.ts';
import type { Entry } from '../../view/glyphs.ts';

const LEGEND_COLUMNS = 24;
const MIN_SIDE_COLUMNS = LEGEND_COLUMNS + 2;
const MAX_SIDE_COLUMNS = 76;
/** The symbol before a legend's entry, and the count after it. */
const COUNT_COLUMNS = 6;
/** A compared figure and its shortest bar. */
const MIN_GAIN_COLUMNS = 13;
const MESSAGE_ROWS = 4;
/** A card with three entries. */
const CLOSE_UP_ROWS = 5;
/** The arcs and the row of nodes. */
const MIN_ARC_ROWS = 3;
const WANTED_ARC_ROWS = 6;
/** With this many rows, the last one is for the numbers of the nodes. */
const ROWS_FOR_LABELS = 5;
const MIN_CHART_ROWS = 6;
const MAX_CHART_ROWS = 16;
const MIN_TIMELINE_ROWS = 4;
/** The timeline's heading, the bars of step 01 and the table of a real cluster need this much. */
const MIN_DETAIL_COLUMNS = 44;

/** The ways to draw the network, the best first. A run without recorded messages has none. */
export function networkBodies(context: FrameContext): Body[] {
  const { film, frame, options } = context;
  if (options.timeline === true || options.messages === true) return [];
  if (frame.motion === undefined || !drawsNetwork(film.view, film.scenario.nodes)) return [];
  return [
    { minRows: MIN_RING_ROWS, wantedRows: MIN_RING_ROWS, draw: (rows) => withRing(context, rows) },
    { minRows: MIN_ARC_ROWS + 1, wantedRows: WANTED_ARC_ROWS + 2, draw: (rows) => withArcs(context, rows) },
  ];
}

function withRing(context: FrameContext, rows: number): Line[] | undefined {
  const { film, frame, size, options } = context;
  const ring = ringSize(film.scenario.nodes, { columns: size.columns - MIN_SIDE_COLUMNS, rows });
  if (ring === undefined) return undefined;
  const columns = Math.min(MAX_SIDE_COLUMNS, size.columns - ring.columns - 2);
  if (endsOnBars(context) && columns < MIN_DETAIL_COLUMNS) return undefined;
  const panel = drawNetwork(context, { ...ring, form: 'ring' });
  const top = [options.isInset === true ? header(film, frame, options, columns) : [], ...nodeLegend(panel, columns)];
  const room = rows - top.length;
  const height = Math.min(room, film.cards === undefined ? MESSAGE_ROWS : CLOSE_UP_ROWS);
  // In a narrow column, two cards take the place of the details as well.
  const cards = drawSpotlight(context, { columns, rows: columns < MIN_DETAIL_COLUMNS ? room : height });
  const closeUp = cards.length > 0 ? cards : [...messageLegend(panel), ...gainBars(context, columns)];
  const below = cards.length > height ? [] : details(context, columns, room - height - 1);
  const side = [...top, ...filled(closeUp, Math.max(height, cards.length)), [], ...below];
  return filled(beside({ lines: panel.lines, columns: ring.columns + 1 }, { lines: side, columns }), rows);
}

function withArcs(context: FrameContext, available: number): Line[] | undefined {
  const { film, frame, size, options } = context;
  const { nodes } = film.scenario;
  const isResting = restsOnOutcome(context);
  if (rowSpacing(nodes, size.columns) < 1 || endsOnBars(context)) return undefined;

  const hasBoxes = film.cards !== undefined && available >= WANTED_ARC_ROWS + 1 + CLOSE_UP_ROWS;
  const wantedLegend = hasBoxes ? 1 + CLOSE_UP_ROWS : 2;
  const legendHeight = available >= WANTED_ARC_ROWS + 2 && !isResting ? wantedLegend : 1;
  const height = Math.min(available - legendHeight, Math.max(WANTED_ARC_ROWS, Math.floor(size.columns / 4)));
  // In a very low picture, the numbers of the nodes that a sentence names take the legend's row.
  const lendsRow = height < ROWS_FOR_LABELS && (options.spotlight?.moment.nodes.length ?? 0) > 0;
  const rows = lendsRow ? height + 1 : height;
  const sideColumns = Math.min(MAX_SIDE_COLUMNS, size.columns - Math.max(80, 2 * nodes + 2));
  const hasSide = sideColumns >= MIN_DETAIL_COLUMNS;
  const columns = hasSide ? size.columns - sideColumns : size.columns;
  const panel = drawNetwork(context, { columns, rows, form: 'arcs', hasLabels: lendsRow || height >= ROWS_FOR_LABELS });
  if (isResting && (panel.title === undefined || comparedFigures(film) !== undefined))
    return resultInRow(context, available);
  const body = hasSide
    ? beside({ lines: panel.lines, columns }, { lines: details(context, sideColumns, height), columns: sideColumns })
    : panel.lines;
  const prefix = options.isInset === true && !isResting ? line(` ${roundLabel(film, frame)}  `) : [];
  if (lendsRow) return body;
  const legend = filled(legendRows(panel, prefix, size.columns, legendHeight), legendHeight);
  // With a single row, the cards take the place of the legend.
  const kept = legend.slice(0, legendHeight > 1 ? 1 : 0);
  const cards = drawSpotlight(context, { columns: size.columns, rows: legendHeight - kept.length });
  return [...body, ...(cards.length === 0 ? legend : filled([...kept, ...cards], legendHeight))];
}

function drawSpotlight({ film, options: { spotlight, unicode } }: FrameContext, area: Size): Line[] {
  const cards = spotlight === undefined ? [] : spotlightCards(film, spotlight);
  return cards.length === 0 ? [] : drawCards(cards, area, unicode);
}

/** The figure that the step improves, beside the previous step's. */
function gainBars(context: FrameContext, columns: number): Line[] {
  const compared = restsOnOutcome(context) ? comparedFigures(context.film) : undefined;
  if (compared === undefined) return [];
  const { unit, figures } = compared;
  const isWide = columns > MAX_SIDE_COLUMNS;
  const entries = figures.map(({ label, count }, index): Entry => ({
    text: '',
    meaning: isWide ? `${unit} ${label}` : label,
    count,
    style: index === 0 ? 'plain' : 'good',
  }));
  const heading = isWide ? [] : wrap(` ${unit}:`, columns).map((text) => line(text, 'dim'));
  // A label would be cut in a narrow column, and the conclusion has the same figures.
  if (entries.some(({ meaning }) => meaning.length + MIN_GAIN_COLUMNS > columns)) return [];
  return [...heading, ...legendBars(entries, columns, context.options.unicode)];
}

/** With no messages to draw, the rows above the nodes show how many of them ended in each state. */
function resultInRow(context: FrameContext, rows: number): Line[] {
  const {
    size: { columns },
    options,
  } = context;
  const { lines, nodes, marks } = drawNetwork(context, { columns, rows: 2, form: 'arcs', hasLabels: true });
  const room = rows - lines.length;
  const present = nodes.filter(({ count }) => count > 0);
  const gain = gainBars(context, columns);
  if (gain.length > 0 && room > gain.length) {
    const above = filled(gain, Math.min(room - 1, gain.length + 1));
    return [...filled([], room - 1 - above.length), ...above, ...lines, legendRow(present, columns)];
  }
  // That no node holds some value is a result too.
  const listed = nodes.filter(({ count, isRare }) => count > 0 || isRare !== true);
  const markRows = marks.length === 0 ? [] : [legendRow(marks, columns)];
  const entries = listed.length + markRows.length < room ? listed : present;
  const bars =
    entries.length + markRows.length > room
      ? [legendRow([...present, ...marks], columns)]
      : [...legendBars(entries, columns, options.unicode), ...markRows];
  return [
    ...filled([], Math.max(0, room - bars.length - 1)),
    ...filled(bars, Math.min(room, bars.length + 1)),
    ...lines,
  ];
}

/** What step 01 has to show for a whole run is how often each node was picked. */
function endsOnBars(context: FrameContext): boolean {
  return context.film.view === 'calls' && restsOnOutcome(context);
}

/** One or two rows. In one, the messages get the columns that the nodes leave. */
function legendRows(panel: NetworkPanel, prefix: Line, columns: number, rows: number): Line[] {
  const { nodes, marks, messages, title } = panel;
  const present = [...nodes.filter(({ count }) => count > 0), ...marks];
  const first = join(prefix, legendRow(present, columns - widthOf(prefix)));
  const second = (room: number): Line =>
    title === undefined ? legendRow(messages, room) : cut(line(` ${title}`, 'bold'), room, '...');
  return rows > 1 ? [first, second(columns)] : [join(first, line('  '), second(columns - widthOf(first) - 2))];
}

/** Its height does not change from round to round. */
function nodeLegend({ nodes, marks }: NetworkPanel, columns: number): Line[] {
  const listed = nodes.filter(({ count, isRare }) => count > 0 || isRare !== true);
  // A legend that cut a value could make it look like another.
  const wanted = Math.max(LEGEND_COLUMNS, ...nodes.map(({ meaning }) => columnsOf(meaning) + COUNT_COLUMNS));
  const rows = filled(indented(legendColumn(listed, Math.min(wanted, columns - 1))), nodes.length);
  return [...rows, ...indented(legendColumn(marks, Math.min(wanted, columns - 1)))];
}

function messageLegend({ messages, title }: NetworkPanel): Line[] {
  if (title === undefined) return indented(legendColumn(messages, LEGEND_COLUMNS));
  return indented(wrap(title, LEGEND_COLUMNS).map((text) => line(text, 'bold')));
}

function indented(lines: readonly Line[]): Line[] {
  return lines.map((each) => join(line(' '), each));
}

const DETAILS = new WeakMap<Recording, { readonly key: string; readonly lines: Line[] }>();

/** The details change once per round, and cost more to draw than the network. */
function details(context: FrameContext, columns: number, rows: number): Line[] {
  const { film, position, settled, order, options } = context;
  const key = [columns, rows, position, settled, order, options.mark, options.unicode, options.isInset].join();
  if (DETAILS.get(film)?.key !== key) DETAILS.set(film, { key, lines: drawDetails(context, columns, rows) });
  return DETAILS.get(film)!.lines;
}

/** The run so far: the timeline above the chart, or whichever of them fits. */
function drawDetails(context: FrameContext, columns: number, rows: number): Line[] {
  const { film } = context;
  const narrowed = { ...context, size: { columns, rows } };
  if (rows < MIN_TIMELINE_ROWS) return [];
  if (film.cluster !== undefined && film.view === 'beliefs')
    return rows > film.scenario.nodes && columns >= MIN_DETAIL_COLUMNS ? drawMemberTable(narrowed, rows) : [];
  if (film.view === 'calls') return columns >= MIN_DETAIL_COLUMNS ? drawPickBars(narrowed, rows) : [];
  // The legend of two camps would not explain the timeline's symbols.
  const hasCamps = sceneOf(film, context.position, context.focus).context.split !== undefined;
  const fitsTimeline =
    !hasCamps && film.cluster === undefined && columns >= Math.max(MIN_DETAIL_COLUMNS, film.scenario.nodes + 5);
  const fitsBoth = fitsTimeline && rows > MIN_CHART_ROWS + MIN_TIMELINE_ROWS + 4;
  if (fitsTimeline && !fitsBoth) return rasterBlock(context, columns, rows).lines;
  const chartRows = Math.min(MAX_CHART_ROWS, fitsBoth ? Math.floor(rows * 0.45) : rows);
  const timeline = fitsBoth ? [...rasterBlock(context, columns, rows - chartRows - 1).lines, []] : [];
  const chart = chartRows < MIN_CHART_ROWS ? [] : chartBlock(context, columns - 2, chartRows);
  return [...timeline, ...chart.map((each) => join(line(' '), each))];
}
