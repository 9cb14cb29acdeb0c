/** The run below a page's text, and the keys that control it. */
import { CLUSTER_STEP } from '../../course/content/steps.ts';
import { failureLines } from '../../explore/hunt/render.ts';
import { line, type Line } from '../../terminal/line.ts';
import { BUSY } from '../../terminal/progress.ts';
import { drawPlayer } from '../../view/layout/frame.ts';
import { MIN_RING_ROWS } from '../../view/panels/network/geometry.ts';
import { PAUSE, SPEED, STEP } from '../../view/playing/playback-keys.ts';
import { isAtEnd } from '../../view/playing/player.ts';
import type { PictureBlock, Priority } from './layout.ts';
import type { Shortcut, Viewport } from './page.ts';
import { isPassing, stepOf, type RunName, type WatchState } from './state.ts';

const MIN_ROWS = 6;
/** The ring, and its caption. */
const WANTED_ROWS = MIN_RING_ROWS + 1;
const MAX_DIAGRAM_COLUMNS = 80;

export const timelineShortcut: Shortcut = {
  keys: ['tab'],
  help: 'show network or timeline',
  isAvailable: ({ findings }) => findings.players?.standard?.recording.frames[0]?.motion !== undefined,
  label: ({ showsTimeline }) => (showsTimeline === true ? 'network' : 'timeline'),
  run: (session) => session.dispatch({ type: 'picture', showsTimeline: session.state.showsTimeline !== true }),
};

export function playbackShortcuts(run: RunName): Shortcut[] {
  return [PAUSE, STEP, SPEED].map((binding) => ({
    ...binding,
    isAlwaysListed: true,
    isAvailable: ({ findings }) => findings.players?.[run] !== undefined,
    label: ({ findings }) => binding.label?.(findings.players![run]!),
    run(session, key) {
      session.dispatch({ type: 'played', run, player: binding.run(session.state.findings.players![run]!, key) });
    },
  }));
}

/** A run of the learner's code, or a counterexample if the step fails and there is room for it. */
export function pictureBlock(
  state: WatchState,
  viewport: Viewport,
  priority: Priority,
  run: RunName = 'standard',
): PictureBlock | undefined {
  const { simulation, counterexample, players } = state.findings;
  const { outcome, early } = state.tests;
  const player = players?.[run];
  const isPending = run === 'experiment' || (simulation === undefined && (early ?? outcome) !== undefined);
  if (!isPending && player === undefined && counterexample === undefined) return undefined;
  const rule = viewport.compact ? [] : [line('-'.repeat(viewport.columns), 'dim')];
  // The rule gives way where the ring needs its row.
  const draw = (rows: number): Line[] =>
    rows === WANTED_ROWS
      ? drawPicture(state, run, viewport, rows)
      : [...rule, ...drawPicture(state, run, viewport, rows - rule.length)];
  const isTelling = player?.pace === 'story' && !isAtEnd(player);
  return {
    priority,
    minRows: MIN_ROWS + rule.length,
    wantedRows: WANTED_ROWS,
    isGreedy: isTelling,
    run: player && run,
    draw,
  };
}

function drawPicture(state: WatchState, run: RunName, { columns, unicode }: Viewport, rows: number): Line[] {
  const { simulation, counterexample, players } = state.findings;
  const player = players?.[run];
  const above: Line[] = [];
  if (counterexample !== undefined && !isPassing(state)) {
    const diagram = failureLines(counterexample, diagramWidth(columns));
    if (diagram.length < rows) return [line('  Your code also fails on this counterexample:', 'dim'), ...diagram];
    above.push(line('  Found a counterexample. Press w to see it.', 'dim'));
  }
  if (player === undefined) {
    if (run === 'standard' && simulation !== undefined) return above;
    return [...above, line(`  simulating your code …${state.tests.isBusy === true ? ` ${BUSY}` : ''}`, 'dim')];
  }
  const status = stepOf(state) === CLUSTER_STEP ? 'SIMULATED' : '';
  const options = { unicode, brief: true, isInset: true, status, timeline: state.showsTimeline };
  // A frame leaves its last row empty.
  return [...above, ...drawPlayer(player, { columns, rows: rows - above.length + 1 }, options)];
}

export function diagramWidth(columns: number): number {
  return Math.min(MAX_DIAGRAM_COLUMNS, columns);
}
