/** Draws runs, walkthroughs, the playground and the tour in a page. */
export { CanvasPlayer } from './drawing/canvas-player.ts';
export { renderCard } from './drawing/cards.ts';
export { renderDays } from './drawing/day-table.ts';
export { countsOf, Legend } from './drawing/legend.ts';
export { NodeNumbers } from './drawing/node-numbers.ts';
export { Picture } from './drawing/picture.ts';
export type { Pointed } from './drawing/pointer.ts';
export { renderReplicas } from './drawing/replicas.ts';
export { drawArrow, drawShape, Scene, svg } from './drawing/scene.ts';
export { Surface } from './drawing/surface.ts';
export { trialRows } from './drawing/trials.ts';
export { mountPlayground } from './playground/view/mount.ts';
export { PlaygroundView } from './playground/view/view.ts';
export { TourFigure } from './tour/view/figure.ts';
export { TourRuns } from './tour/view/runs.ts';
