/** Arranges the network with its legend, and with the timeline and the chart where they fit. */
import type { Recording } from '../../recording/recording.ts';
import { outcomeOf } from '../../recording/views/scene.ts';
import { beside, cut, cutMark, join, line, widthOf, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';
import { header, roundLabel } from '../header.ts';
import { legendColumn, legendRow } from '../legend.ts';
import { drawMemberTable } from '../member-table.ts';
import { filled } from '../messages.ts';
import { drawPickBars } from '../pick-bars.ts';
import { chartBlock, figuresOf, rasterBlock, type Parts, type Scene } from '../scene.ts';
import { drawsNetwork, ringSize, rowSpacing } from './geometry.ts';
import { drawNetwork, restsOnOutcome, type NetworkPanel } from './panel.ts';

const LEGEND_COLUMNS = 24;
const MIN_SIDE_COLUMNS = LEGEND_COLUMNS + 2;
const MAX_SIDE_COLUMNS = 76;
const MESSAGE_ROWS = 4;
const FIGURE_ROWS = 3;
/** The arcs and the row of nodes. */
const MIN_ARC_ROWS = 3;
const WANTED_ARC_ROWS = 5;
const MIN_CHART_ROWS = 6;
const MAX_CHART_ROWS = 16;
const MIN_TIMELINE_ROWS = 4;
/** The timeline's heading, the bars of step 01 and the table of a real cluster need this much. */
const MIN_DETAIL_COLUMNS = 44;

/** Returns undefined if the run has no motion, or the window has no room for its nodes. */
export function drawNetworkLayout(scene: Scene, parts: Parts, budget: number): Line[] | undefined {
  const { film, frame } = scene;
  if (frame.motion === undefined || !drawsNetwork(film.view, film.scenario.nodes)) return undefined;
  return withRing(scene, parts, budget) ?? withArcs(scene, parts, budget);
}

function withRing(scene: Scene, parts: Parts, budget: number): Line[] | undefined {
  const { film, frame, size, options } = scene;
  // Inside another screen, the words go beside the ring, which gets all the rows.
  const isInset = options.overview === true;
  const above = isInset ? [] : [parts.header];
  // A selected node takes the rows of the figures, so that the ring keeps its size.
  const node = film.paused === undefined ? parts.node : parts.node.slice(0, 1);
  const figures = isInset ? [] : filled([...node, ...parts.figures], budget > 30 ? 3 : 2);
  const below = [...figures, ...parts.fault, ...parts.keys];
  const rows = budget - above.length - below.length;
  const ring = ringSize(film.scenario.nodes, { columns: size.columns - MIN_SIDE_COLUMNS, rows });
  if (ring === undefined) return undefined;

  const columns = Math.min(MAX_SIDE_COLUMNS, size.columns - ring.columns - 2);
  if (endsOnBars(scene) && columns < MIN_DETAIL_COLUMNS) return undefined;
  const panel = drawNetwork(scene, { ...ring, form: 'ring' });
  const words = isInset ? [header(film, frame, options, columns), ...insetFigure(scene, columns)] : [[]];
  const top = [...words, ...legendBlock(panel, columns)];
  const side = [...top, [], ...details(scene, columns, rows - top.length - 1)];
  const body = beside({ lines: panel.lines, columns: ring.columns + 1 }, { lines: side, columns });
  return [...above, ...filled(body, rows), ...below];
}

function withArcs(scene: Scene, parts: Parts, budget: number): Line[] | undefined {
  const { film, size, options } = scene;
  const { nodes } = film.scenario;
  // A real cluster always has a selected node, and its caption says more.
  const node = film.paused === undefined ? parts.node.slice(0, 1) : [];
  let spare = budget - node.length - parts.fault.length - parts.keys.length - 1 - MIN_ARC_ROWS;
  if (spare < 0 || rowSpacing(nodes, size.columns) < 1 || endsOnBars(scene)) return undefined;
  // Forty nested arcs are unreadable in ASCII.
  if (!options.unicode && restsOnOutcome(scene) && outcomeOf(film)?.kind === 'tree') return undefined;

  // The arcs get a useful height first. A finished run says its result, and a full screen needs its header.
  const take = (lines: readonly Line[], isUrgent: boolean): readonly Line[] => {
    const taken = lines.slice(0, Math.max(0, spare - (isUrgent ? 0 : WANTED_ARC_ROWS - MIN_ARC_ROWS)));
    spare -= taken.length;
    return taken;
  };
  const top = take(options.overview === true && budget < 10 ? [] : [parts.header], options.overview !== true);
  const isResting = restsOnOutcome(scene);
  const secondLegend = take(isResting ? [] : [[]], false);
  const figures = take(parts.figures.slice(0, isResting && spare > 2 * MIN_ARC_ROWS ? 2 : 1), isResting);
  const rows = Math.min(MIN_ARC_ROWS + spare, Math.max(WANTED_ARC_ROWS, Math.floor(size.columns / 4)));

  const sideColumns = Math.min(MAX_SIDE_COLUMNS, size.columns - Math.max(80, 2 * nodes + 2));
  const hasSide = sideColumns >= MIN_DETAIL_COLUMNS;
  const columns = hasSide ? size.columns - sideColumns : size.columns;
  const panel = drawNetwork(scene, { columns, rows, form: 'arcs' });
  const body = hasSide
    ? beside({ lines: panel.lines, columns }, { lines: details(scene, sideColumns, rows), columns: sideColumns })
    : panel.lines;
  const prefix = top.length === 0 && !isResting ? line(` ${roundLabel(film, scene.frame)}  `, 'bold') : [];
  const legend = legendRows(panel, prefix, size.columns, 1 + secondLegend.length);
  return [...top, ...body, ...legend, ...node, ...figures, ...parts.fault, ...parts.keys];
}

/** What step 01 has to show for a whole run is how often each node was picked. */
function endsOnBars(scene: Scene): boolean {
  return scene.film.view === 'calls' && restsOnOutcome(scene);
}

/** One or two rows. In one, the messages get the columns that the nodes leave. */
function legendRows({ nodes, messages, title }: NetworkPanel, prefix: Line, columns: number, rows: number): Line[] {
  const present = nodes.filter(({ count }) => count > 0);
  const first = join(prefix, legendRow(present, columns - widthOf(prefix)));
  const second = (room: number): Line =>
    title === undefined ? legendRow(messages, room) : cut(line(` ${title}`, 'bold'), room, '...');
  return rows > 1 ? [first, second(columns)] : [join(first, line('  '), second(columns - widthOf(first) - 2))];
}

/** Its height does not change from round to round. */
function legendBlock({ nodes, messages, title }: NetworkPanel, columns: number): Line[] {
  const indent = (lines: readonly Line[]): Line[] => lines.map((each) => join(line(' '), each));
  const isSideBySide = columns >= 2 * (LEGEND_COLUMNS + 4);
  const rows = isSideBySide ? Math.max(MESSAGE_ROWS, nodes.length) : MESSAGE_ROWS;
  const listed = nodes.filter(({ count, isRare }) => count > 0 || isRare !== true);
  const left = filled(indent(legendColumn(listed, LEGEND_COLUMNS)), nodes.length);
  const right = indent(
    title === undefined
      ? legendColumn(messages, LEGEND_COLUMNS)
      : wrap(title, LEGEND_COLUMNS).map((text) => line(text, 'bold')),
  );
  if (!isSideBySide) return [...left, ...filled(right, rows)];
  return beside(
    { lines: left, columns: LEGEND_COLUMNS + 4 },
    { lines: filled(right, rows), columns: LEGEND_COLUMNS + 1 },
  );
}

/** The first figure, with as many of its phrases as fit. */
function insetFigure(scene: Scene, columns: number): Line[] {
  const { options } = scene;
  const { words, style = 'plain' } = figuresOf(scene)[0] ?? { words: [] };
  const rows: string[] = [];
  for (const phrase of words) {
    const longer = `${rows.at(-1)}, ${phrase}`;
    if (rows.length > 0 && longer.length < columns) rows[rows.length - 1] = longer;
    else if (rows.length === 0) rows.push(...wrap(phrase, columns - 1));
    else if (rows.length < FIGURE_ROWS && phrase.length < columns) rows.push(phrase);
    else break;
  }
  const shown = [...rows.slice(0, FIGURE_ROWS - 1), rows.slice(FIGURE_ROWS - 1).join(' ')];
  return filled(
    shown.map((text) => cut(line(` ${text}`, style), columns, cutMark(options.unicode))),
    FIGURE_ROWS,
  );
}

const DETAILS = new WeakMap<Recording, { readonly key: string; readonly lines: Line[] }>();

/** The details change once per round, and cost more to draw than the network. */
function details(scene: Scene, columns: number, rows: number): Line[] {
  const { film, position, settled, order, options } = scene;
  const key = [columns, rows, position, settled, order, options.mark, options.unicode, options.overview].join();
  if (DETAILS.get(film)?.key !== key) DETAILS.set(film, { key, lines: drawDetails(scene, columns, rows) });
  return DETAILS.get(film)!.lines;
}

/** The run so far: the timeline above the chart, or whichever of them fits. */
function drawDetails(scene: Scene, columns: number, rows: number): Line[] {
  const { film } = scene;
  const narrowed = { ...scene, size: { columns, rows } };
  if (rows < MIN_TIMELINE_ROWS) return [];
  if (film.paused !== undefined)
    return rows > film.scenario.nodes && columns >= MIN_DETAIL_COLUMNS ? drawMemberTable(narrowed, rows) : [];
  if (film.view === 'calls') return columns >= MIN_DETAIL_COLUMNS ? drawPickBars(narrowed, rows) : [];
  const fitsTimeline = columns >= Math.max(MIN_DETAIL_COLUMNS, film.scenario.nodes + 5);
  const fitsBoth = fitsTimeline && rows > MIN_CHART_ROWS + MIN_TIMELINE_ROWS + 4;
  if (fitsTimeline && !fitsBoth) return rasterBlock(scene, columns, rows).lines;
  const chartRows = Math.min(MAX_CHART_ROWS, fitsBoth ? Math.floor(rows * 0.45) : rows);
  const timeline = fitsBoth ? [...rasterBlock(scene, columns, rows - chartRows - 1).lines, []] : [];
  const chart = chartRows < MIN_CHART_ROWS ? [] : chartBlock(scene, columns - 2, chartRows);
  return [...timeline, ...chart.map((each) => join(line(' '), each))];
}
