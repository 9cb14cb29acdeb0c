/** The pictures of whole rounds: the grid, the timeline, the list of messages, the bars and the member table. */
import { beside, join, line, type Line } from '../../platform/text/line.ts';
import { chartBlock, rasterBlock, type FrameContext } from '../panels/context.ts';
import { drawGrid, planGrid } from '../panels/grid.ts';
import { legendColumn, legendRow } from '../panels/legend.ts';
import { drawMemberTable } from '../panels/member-table.ts';
import { filled, messageRows, newsRows } from '../panels/messages.ts';
import { drawPages } from '../panels/pages.ts';
import { drawPickBars } from '../panels/pick-bars.ts';
import type { Body } from './body.ts';

const LEGEND_COLUMNS = 25;
/** A heading, and two rounds to compare. */
const MIN_TIMELINE_ROWS = 3;
const WANTED_TIMELINE_ROWS = 8;
/** With fewer rows, a picture has no blank lines and no list of the round's news. */
const ROOMY_ROWS = 14;
const CHART = { minColumns: 26, maxColumns: 80, maxRows: 20 };

export function tabularBody(context: FrameContext): Body {
  const { film, frame, size, options } = context;
  const draw = (rows: number): Line[] => {
    if (options.messages === true) return filled(messageRows(film, frame, size.columns, rows, options.mark), rows);
    if (film.view === 'calls') return drawPickBars(context, rows);
    if (film.cluster !== undefined) return drawMemberTable(context, rows);
    const pages = options.timeline === true ? undefined : drawPages(context, rows);
    if (pages !== undefined) {
      const chartRows = Math.min(rows - pages.length, CHART.maxRows);
      const chart = chartBlock(context, Math.min(CHART.maxColumns, size.columns - 2), chartRows);
      return [...pages, ...chart.map((row) => join(line(' '), row))];
    }
    if (options.timeline !== true) return gridAboveTimeline(context, rows);
    return [...filled(timelineAndChart(context, rows - 1), rows - 1), legendRow(context.glyphs.legend, size.columns)];
  };
  // The grid and its legend. Beyond this height, a cell may stand for several nodes.
  const minRows = Math.min(4, 1 + Math.ceil(film.scenario.nodes / Math.max(1, size.columns - 1)));
  return { minRows: size.rows < 8 ? 2 : minRows, wantedRows: 9, draw };
}

function gridAboveTimeline(context: FrameContext, rows: number): Line[] {
  const { film, frame, size, options } = context;
  const gap = rows >= ROOMY_ROWS ? [[]] : [];
  const news = rows >= ROOMY_ROWS && options.brief !== true ? newsRows(film, frame, size.columns, 2, options.mark) : [];
  const shared = rows - gap.length - news.length;
  const reserved = shared < 2 * MIN_TIMELINE_ROWS ? 0 : Math.min(WANTED_TIMELINE_ROWS, Math.ceil(shared / 2));
  const grid = gridAndLegend(context, Math.max(1, shared - reserved));
  return [...grid, ...gap, ...timelineAndChart(context, shared - grid.length), ...news];
}

/** The legend goes beside the grid if it fits there, and otherwise below. */
function gridAndLegend({ film, size: { columns }, glyphs, marks, topic }: FrameContext, rows: number): Line[] {
  const { nodes } = film.scenario;
  const narrow = planGrid(nodes, { columns: columns - LEGEND_COLUMNS - 3, rows });
  if (
    columns >= 60 &&
    glyphs.legend.length <= rows &&
    narrow.bucket === 1 &&
    (narrow.look === 'cells' || nodes <= 300)
  ) {
    const gap = Math.min(columns - 2 - LEGEND_COLUMNS - narrow.columns, 4);
    return beside(
      { lines: drawGrid(narrow, nodes, glyphs, marks), columns: narrow.columns + gap },
      { lines: legendColumn(glyphs.legend, LEGEND_COLUMNS), columns: LEGEND_COLUMNS },
    );
  }
  const plan = planGrid(nodes, { columns, rows: Math.max(1, rows - 1) });
  const legend = plan.bucket > 1 ? line(` ${topic.ramp}`, 'dim') : legendRow(glyphs.legend, columns);
  return [...drawGrid(plan, nodes, glyphs, marks), legend].slice(0, rows);
}

function timelineAndChart(context: FrameContext, rows: number): Line[] {
  const { columns } = context.size;
  // A wide window keeps a third of its columns for the chart, however many nodes there are.
  const timeline = rasterBlock(context, columns >= 110 ? Math.floor((2 * columns) / 3) : columns, rows);
  const room = Math.min(CHART.maxColumns, columns - timeline.columns - 4);
  const chart = room < CHART.minColumns ? [] : chartBlock(context, room, Math.min(rows, CHART.maxRows));
  if (chart.length === 0) return timeline.lines;
  return beside({ lines: timeline.lines, columns: timeline.columns + 3 }, { lines: chart, columns: room });
}
