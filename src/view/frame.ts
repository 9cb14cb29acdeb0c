import { ascii, cut, cutMark, line, type Line, type Size } from '../terminal/line.ts';
import { wrap } from '../terminal/wrap.ts';
import { figureRow } from './figures.ts';
import type { Recording } from '../recording/recording.ts';
import { faultRows, header } from './header.ts';
import { drawMemberTable } from './member-table.ts';
import { drawPickBars } from './pick-bars.ts';
import { drawSinglePanel } from './single-panel.ts';
import { drawNetworkLayout } from './network/layout.ts';
import { nodeRows } from './node-panel.ts';
import { figuresOf, sceneOf, type FrameOptions, type Parts, type Scene } from './scene.ts';
import { drawStacked } from './stacked.ts';
import { drawWide, isWide } from './wide.ts';

/**
 * One frame of a film as lines of text: at most `rows` − 1 of them, none wider than `columns`.
 *
 * `position` is an index in `film.frames`, or a moment between two: 3.5 is halfway through round 4. Where things are depends on the film and the size alone,
 * so that nothing jumps from one round to the next. What there is no room for is left out, the least
 * important first.
 */
export function drawFrame(film: Recording, position: number, size: Size, options: FrameOptions): Line[] {
  const budget = size.rows - 1;
  if (budget < 1 || size.columns < 1) return [];
  return layOut(film, position, size, options)
    .slice(0, budget)
    .map((row) => (options.unicode ? row : row.map(({ text, style }) => ({ text: ascii(text), style }))))
    .map((row) => cut(row, size.columns, cutMark(options.unicode)));
}

function layOut(film: Recording, position: number, size: Size, options: FrameOptions): Line[] {
  const budget = size.rows - 1;
  const moving = { ...sceneOf(film, position, size, options), isNetwork: true };
  const network = options.timeline || options.messages ? undefined : drawNetworkLayout(moving, partsOf(moving), budget);
  if (network !== undefined) return network;
  // The other layouts show whole rounds.
  const scene = sceneOf(film, moving.position, size, options);
  const parts = partsOf(scene);
  if (scene.film.view === 'calls') return drawSinglePanel(drawPickBars, scene, parts, budget);
  const isRealCluster = scene.film.paused !== undefined;
  if (isRealCluster) return drawSinglePanel(drawMemberTable, scene, parts, budget);
  return (isWide(scene.size) && options.timeline !== true ? drawWide : drawStacked)(scene, parts, budget);
}

function partsOf(scene: Scene): Parts {
  const { film, frame, settled: position, size: { columns }, options } = scene;
  return {
    header: header(film, frame, options, columns),
    figures: figuresOf(scene).map((figure) => figureRow(figure, columns)),
    fault: faultRows(film, position === film.frames.length - 1, columns),
    node: options.mark === undefined ? [] : nodeRows(film, film.frames[position]!, options.mark, columns),
    keys: [...captionRows(options, columns), ...keyRow(options, columns)],
  };
}

function captionRows({ caption }: FrameOptions, columns: number): Line[] {
  return caption === undefined ? [] : caption.split('\n').flatMap((text) => wrap(` ${text}`, columns)).map((text) => line(text, 'bold'));
}

/** What the keys do, as many as fit in a row. The first ones and the last are the most important. */
function keyRow({ keys = [], notice }: FrameOptions, columns: number): Line[] {
  if (notice !== undefined) return wrap(` ${notice}`, columns).map((text) => line(text, 'bold'));
  let kept = [...keys];
  while (kept.length > 1 && kept.join('  ').length + 1 > columns) kept = [...kept.slice(0, -2), kept.at(-1)!];
  return kept.length === 0 ? [] : [line(` ${kept.join('  ')}`, 'dim')];
}
