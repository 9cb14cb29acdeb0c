/** The run below a page's text, and the keys that control it. */
import { line, type Line } from '../../platform/text/line.ts';
import { BUSY } from '../../terminal/progress.ts';
import { drawPlayer } from '../../terminal-viewer/layout/frame.ts';
import { MIN_RING_ROWS } from '../../terminal-viewer/panels/network/geometry.ts';
import { PAUSE, STEP } from '../../terminal-viewer/playing/playback-keys.ts';
import type { PictureBlock, Priority } from './layout.ts';
import type { Entry, Shortcut, Viewport } from '../session/page.ts';
import { isRewarded, type RunName, type WatchState } from '../session/state.ts';
import { concludeGain } from '../../recording/story/gain.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';
import { changeSpeed, type Player } from '../../playback/player.ts';

export const MIN_NETWORK_ROWS = 6;
/** The ring, and its caption. */
const WANTED_ROWS = MIN_RING_ROWS + 2;

export function pictureEntries(run: RunName): Entry[] {
  const playerOf = ({ findings }: WatchState): Player | undefined => findings.players?.[run];
  const views = [true, false].map((showsTimeline): Entry => ({
    name: showsTimeline ? ENTRIES.timeline : ENTRIES.network,
    isAvailable: (state) =>
      playerOf(state)?.recording.frames[0]?.motion !== undefined && (state.showsTimeline === true) !== showsTimeline,
    run: (session) => session.dispatch({ type: 'picture', showsTimeline }),
  }));
  const speeds = ([1, -1] as const).map((direction): Entry => ({
    name: direction === 1 ? ENTRIES.faster : ENTRIES.slower,
    isAvailable: (state) => playerOf(state) !== undefined,
    run: (session) =>
      session.dispatch({ type: 'played', run, player: changeSpeed(playerOf(session.state)!, direction) }),
  }));
  return [...views, ...speeds];
}

export function playbackShortcuts(run: RunName): Shortcut[] {
  return [PAUSE, STEP].map((binding) => ({
    ...binding,
    isAlwaysListed: true,
    isAvailable: ({ findings }) => findings.players?.[run] !== undefined,
    // Below a task or a failure, the run is not what the learner is working on.
    label: (state) =>
      isRewarded(state) || run !== 'standard' ? binding.label?.(state.findings.players![run]!) : undefined,
    run(session, key) {
      session.dispatch({ type: 'played', run, player: binding.run(session.state.findings.players![run]!, key) });
    },
  }));
}

/** A run of passing code. */
export function pictureBlock(
  state: WatchState,
  viewport: Viewport,
  priority: Priority,
  run: RunName = 'standard',
): PictureBlock | undefined {
  const { simulation, players } = state.findings;
  const player = players?.[run];
  if (player === undefined && run === 'standard' && simulation !== undefined) return undefined;
  const draw = (rows: number): Line[] =>
    rows > WANTED_ROWS ? [[], ...drawRun(state, run, viewport, rows - 1)] : drawRun(state, run, viewport, rows);
  const gain = player && concludeGain(player.recording);
  const fallback = gain && [line(`  ${gain.sentence}`, 'bold')];
  return { priority, minRows: MIN_NETWORK_ROWS, wantedRows: WANTED_ROWS, run: player && run, draw, fallback };
}

/** `verdict` replaces the story's caption. */
export function drawRun(state: WatchState, run: RunName, viewport: Viewport, rows: number, verdict?: string): Line[] {
  const { columns, unicode } = viewport;
  const player = state.findings.players?.[run];
  if (player === undefined)
    return [line(`  simulating your code …${state.tests.isBusy === true ? ` ${BUSY}` : ''}`, 'dim')];
  const caption = verdict === undefined ? undefined : { text: verdict, isCurrent: true };
  const options = { unicode, brief: true, isInset: true, timeline: state.showsTimeline, caption };
  // A frame leaves its last row empty.
  return drawPlayer(player, { columns, rows: rows + 1 }, options);
}
