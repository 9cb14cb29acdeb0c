/** The picture below a task or a failure: a close-up of the gap or of the failing event, and the learner's spread. */
import { kindOf } from '../../course/content/step.ts';
import type { FailedInput } from '../../runner/tests/outcome.ts';
import { drawReplicas, MIN_REPLICA_ROWS } from '../../terminal-viewer/close-up/replicas.ts';
import { drawTraffic } from '../../terminal-viewer/close-up/traffic.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { drawEvent } from '../../terminal-viewer/close-up/event.ts';
import { drawWalkthrough } from '../../terminal-viewer/close-up/walkthrough.ts';
import { drawStrip } from '../../terminal-viewer/panels/strip.ts';
import type { PictureBlock } from './layout.ts';
import type { Viewport } from '../session/page.ts';
import { drawRun, MIN_NETWORK_ROWS } from './picture.ts';
import { hasFailingEvent } from '../actions/show-events.ts';
import {
  currentExample,
  currentGap,
  harmBelowFailure,
  isFailing,
  shownFailure,
  stepOf,
  type WatchState,
} from '../session/state.ts';
import { headingOfRun, NO_HARM } from '../../recording/story/harm.ts';
import { isAtEnd } from '../../playback/player.ts';

/** With their headings. */
const EVENT_ROWS = 13;
const GAP_ROWS = 9;
const SPREAD_ROWS = MIN_NETWORK_ROWS + 1;
/** A message and a long caption. */
const MIN_GAP_ROWS = 3;
const TRAFFIC_ROWS = { least: 7, wanted: 16 };

interface CloseUp {
  readonly heading: string;
  readonly wantedRows: number;
  draw(rows: number): Line[];
}

/** It gets only the rows that the task or the failure leaves. */
export function unfinishedPicture(state: WatchState, viewport: Viewport): PictureBlock | undefined {
  const picture = shownFailure(state)?.input?.picture;
  if (picture !== undefined) return failurePicture(picture, viewport);
  const { hasApplications, hasLevels } = kindOf(stepOf(state));
  if (hasApplications || hasLevels) return undefined;
  const { simulation, players } = state.findings;
  const closeUp = isFailing(state) ? eventCloseUp(state, viewport) : gapCloseUp(state, viewport);
  // A failure keeps a row for the run that is being recorded, so that nothing moves when it arrives.
  const hasSpread = players?.standard !== undefined || (simulation === undefined && shownFailure(state) !== undefined);
  if (closeUp === undefined && !hasSpread) return undefined;
  const draw = (rows: number): Line[] => {
    // The spread comes first under a failure, and the example under a task.
    let reserved = hasSpread && (rows > MIN_GAP_ROWS || isFailing(state)) ? 1 : 0;
    if (hasSpread && isFailing(state) && rows >= SPREAD_ROWS) reserved = SPREAD_ROWS;
    const gap = viewport.compact || rows <= GAP_ROWS + reserved ? [] : [[]];
    const height = Math.min(closeUp?.wantedRows ?? 0, rows - reserved - gap.length);
    const top = closeUp === undefined || height === 0 ? gap : [...gap, ...drawCloseUp(closeUp, height)];
    if (closeUp !== undefined && rows > top.length + reserved + 1) top.push([]);
    return hasSpread && rows > top.length ? [...top, ...drawSpread(state, viewport, rows - top.length)] : top;
  };
  const spreadRows = isFailing(state) || closeUp === undefined ? SPREAD_ROWS : 1;
  const wantedRows = (closeUp?.wantedRows ?? 0) + spreadRows;
  return { priority: 'picture', minRows: 1, wantedRows, run: players?.standard && 'standard', draw };
}

function failurePicture(picture: NonNullable<FailedInput['picture']>, { columns, unicode }: Viewport): PictureBlock {
  if ('traffic' in picture) {
    const draw = (rows: number): Line[] =>
      drawTraffic(picture.traffic, { columns, rows: Math.min(rows, TRAFFIC_ROWS.wanted) });
    return { priority: 'picture', minRows: TRAFFIC_ROWS.least, wantedRows: TRAFFIC_ROWS.wanted, draw };
  }
  const closeUp: CloseUp = {
    heading: 'Where this test failed (e shows every event):',
    wantedRows: GAP_ROWS,
    draw: (rows) => drawReplicas(picture.frames.at(-1)!, { columns, rows, unicode }),
  };
  return {
    priority: 'picture',
    minRows: MIN_REPLICA_ROWS,
    wantedRows: GAP_ROWS,
    draw: (rows) => drawCloseUp(closeUp, rows),
  };
}

/** The heading gets a row only if the close-up has no use for it. */
function drawCloseUp({ heading, draw }: CloseUp, rows: number): Line[] {
  const lines = draw(rows);
  return lines.length > 0 && lines.length < rows ? [line(`  ${heading}`, 'dim'), ...lines] : lines;
}

function eventCloseUp(state: WatchState, { columns, unicode }: Viewport): CloseUp | undefined {
  const { failingEvent } = state.findings;
  if (failingEvent === null || !hasFailingEvent(state)) return undefined;
  return {
    heading: 'Where this test failed (e shows every event):',
    wantedRows: EVENT_ROWS,
    draw: (rows) => (failingEvent === undefined ? [] : drawEvent(failingEvent, { columns, rows }, unicode)),
  };
}

function gapCloseUp(state: WatchState, { columns, unicode }: Viewport): CloseUp | undefined {
  const example = currentExample(state);
  if (example === undefined) return undefined;
  const count = example.rows.length > 1 ? `, 1 of ${example.rows.length}` : '';
  return {
    heading: `An example of ${currentGap(state)} at work${count}:`,
    wantedRows: GAP_ROWS,
    draw: (rows) => drawWalkthrough(example, 0, { columns, rows, unicode, isAlone: true }),
  };
}

/** The network if it fits, and otherwise the nodes in one row. */
function drawSpread(state: WatchState, viewport: Viewport, rows: number): Line[] {
  const { columns, unicode } = viewport;
  const player = state.findings.players?.standard;
  if (player === undefined) return drawRun(state, 'standard', viewport, rows);
  const { recording, round } = player;
  const harm = harmBelowFailure(state);
  const isJudged = isFailing(state) && state.findings.simulation !== undefined;
  // An unharmed run must not look like success at any point.
  const verdict = isJudged && (harm === undefined || isAtEnd(player)) ? (harm ?? NO_HARM) : undefined;
  const heading = wrap(`  ${headingOfRun(recording)}:`, columns).map((text) => line(text, 'dim'));
  // The network comes with counts and a chart, in which a bug can look better than correct code.
  if (rows >= heading.length + MIN_NETWORK_ROWS && (harm !== undefined || !isFailing(state)))
    return [...heading, ...drawRun(state, 'standard', viewport, rows - heading.length, verdict)];
  const hasHeading = rows > heading.length;
  const note = recording.usesReference === true && !hasHeading ? 'partly reference' : 'v to enlarge';
  const strip = drawStrip(recording, round, { columns, unicode, verdict, note: isJudged ? undefined : note });
  return [...(hasHeading ? heading : []), strip];
}
