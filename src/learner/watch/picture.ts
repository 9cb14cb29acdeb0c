import { CLUSTER_STEP } from '../../course/content/steps.ts';
import { failureLines } from '../../explore/hunt/render.ts';
import { line, type Line } from '../../terminal/line.ts';
import { BUSY } from '../../terminal/progress.ts';
import { drawFrame } from '../../view/frame.ts';
import { MIN_RING_ROWS } from '../../view/network/geometry.ts';
import type { PictureBlock, Priority } from './layout.ts';
import type { Shortcut, Viewport } from './page.ts';
import { isPassing, stepOf, type WatchState } from './state.ts';

const MIN_ROWS = 6;
const MAX_DIAGRAM_COLUMNS = 80;

export const timelineShortcut: Shortcut = {
  key: 'tab',
  help: 'show the network or the timeline',
  // Plain mode plays nothing, so it has no position.
  isAvailable: ({ findings: { frame, simulation } }) =>
    frame !== undefined && simulation?.recording?.frames[0]?.motion !== undefined,
  label: ({ showsTimeline }) => (showsTimeline === true ? 'network' : 'timeline'),
  run: (session) => session.dispatch({ type: 'picture', showsTimeline: session.state.showsTimeline !== true }),
};

/** The standard run of the learner's code, or a counterexample if the step fails and there is room for it. */
export function pictureBlock(state: WatchState, viewport: Viewport, priority: Priority): PictureBlock | undefined {
  const { simulation, counterexample } = state.findings;
  const { outcome, early } = state.tests;
  const isPending = simulation === undefined && (early !== undefined || outcome !== undefined);
  if (!isPending && simulation?.recording === undefined && counterexample === undefined) return undefined;
  const rule = viewport.compact ? [] : [line('-'.repeat(viewport.columns), 'dim')];
  // The rule gives way where the ring needs its row.
  const draw = (rows: number): Line[] =>
    rows === MIN_RING_ROWS
      ? drawPicture(state, viewport, rows)
      : [...rule, ...drawPicture(state, viewport, rows - rule.length)];
  return { priority, minRows: MIN_ROWS + rule.length, wantedRows: MIN_RING_ROWS, draw };
}

function drawPicture(state: WatchState, { columns, unicode }: Viewport, rows: number): Line[] {
  const { simulation, counterexample, frame = 0 } = state.findings;
  const above: Line[] = [];
  if (counterexample !== undefined && !isPassing(state)) {
    const diagram = failureLines(counterexample, diagramWidth(columns));
    if (diagram.length < rows) return [line('  Your code also fails on this counterexample:', 'dim'), ...diagram];
    above.push(line('  Found a counterexample. Press w to see it.', 'dim'));
  }
  if (simulation === undefined) {
    return [...above, line(`  simulating your code …${state.tests.isBusy === true ? ` ${BUSY}` : ''}`, 'dim')];
  }
  if (simulation.recording === undefined) return above;
  const status = stepOf(state) === CLUSTER_STEP ? 'SIMULATED' : '';
  const playing = !Number.isInteger(frame) && frame < simulation.recording.frames.length;
  const options = { unicode, brief: true, overview: true, status, playing, timeline: state.showsTimeline };
  // A frame leaves its last row empty.
  return [...above, ...drawFrame(simulation.recording, frame, { columns, rows: rows - above.length + 1 }, options)];
}

export function diagramWidth(columns: number): number {
  return Math.min(MAX_DIAGRAM_COLUMNS, columns);
}
