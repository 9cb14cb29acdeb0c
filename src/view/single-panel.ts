import type { Line } from '../terminal/line.ts';
import { filled, messageRows, newsRows } from './messages.ts';
import type { Parts, Scene } from './scene.ts';

/** Draws a full-width visualization in at most `rows` rows. */
export type Panel = (scene: Scene, rows: number) => Line[];

const MIN_PANEL_ROWS = 2;
const ROOMY_PANEL_ROWS = 10;

/** The layout for a visualization that replaces the grid and the timeline. */
export function drawSinglePanel(panel: Panel, scene: Scene, parts: Parts, budget: number): Line[] {
  const { film, frame, size, options } = scene;
  let rows = budget - 1;
  const take = (lines: readonly Line[], reserved: number): Line[] => {
    const taken = lines.slice(0, Math.max(0, rows - reserved));
    rows -= taken.length;
    return taken;
  };
  // Rows are handed out in order of importance.
  const summary = take(parts.figures.slice(0, 1), MIN_PANEL_ROWS);
  const fault = take(parts.fault, MIN_PANEL_ROWS);
  const keys = take(parts.keys, MIN_PANEL_ROWS);
  // A real cluster's table already has a row for the selected node.
  const node = take(parts.node, film.paused === undefined ? MIN_PANEL_ROWS : ROOMY_PANEL_ROWS - 1);
  const details = take(parts.figures.slice(1), ROOMY_PANEL_ROWS);
  const news = take(options.brief ? [] : newsRows(film, frame, size.columns, 1, options.mark), ROOMY_PANEL_ROWS);
  const below = take([[]], ROOMY_PANEL_ROWS);
  const above = take([[]], ROOMY_PANEL_ROWS);
  const body = options.messages
    ? filled(messageRows(film, frame, size.columns, rows, options.mark), rows)
    : panel(scene, rows);
  return [parts.header, ...above, ...body, ...below, ...node, ...news, ...summary, ...details, ...fault, ...keys];
}
