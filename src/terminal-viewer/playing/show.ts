import type { NodeId } from '../../gossip/types.ts';
import { sentenceOf } from '../../platform/text/brief.ts';
import type { Scenario } from '../../sim/scenario.ts';
import {
  colourLevel,
  knowsUnicode,
  printsUtf8,
  wantsAccessible,
  wantsMotion,
  wantsPlain,
} from '../../terminal/colour.ts';
import type { Recording } from '../../recording/recording.ts';
import { drawPlayer } from '../layout/frame.ts';
import { drawHelp } from '../panels/help.ts';
import { FrameClock } from './clock.ts';
import type { Io } from '../../terminal/io.ts';
import { listenToKeys } from '../../terminal/keys.ts';
import { ascii, textOf, type Line, type Size } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { paint } from '../../terminal/paint.ts';
import { plainLines, plainSpot } from '../plain.ts';
import { printedPicture } from '../printed-picture.ts';
import { topicOf } from '../../view/topics/topics.ts';
import { drawWhy, subjectsOf, whyLines } from '../../view/explain-belief.ts';
import { drawEvents, plainEvents } from '../events/draw.ts';
import { currentEvent } from '../../playback/events/navigation.ts';
import type { Inspection } from '../../recording/session.ts';
import { openScreenOn, sizeOf } from '../../terminal/screen.ts';
import {
  isMoving,
  openViewer,
  statusOf,
  update,
  type Action,
  type Inspected,
  type Viewer,
  type Wanted,
} from './viewer.ts';
import { withOutdatedMark, type FollowSaves } from './follow-saves.ts';
import { available, menuOf } from '../../terminal/bindings.ts';
import { advance, openPlayer, seek, stillFor } from '../../playback/player.ts';
import { press, VIEWER_KEYS } from './viewer-keys.ts';

/** Records the same code in another world. What it rejects with is shown to the reader. */
export type Rerun = (scenario: Scenario) => Promise<Recording | undefined>;

/** Repeats a run, and records the events of one node. */
export type Inspect = (scenario: Scenario, inspection: Inspection) => Promise<Inspected>;

export interface PlayOptions {
  /** One line a round, never repainted. `ACCESSIBLE=1` and a dumb terminal mean the same. A pipe gets a picture. */
  readonly plain?: boolean;
  /** Stay until the reader quits. Otherwise the film plays once, and its last frame stays. */
  readonly keys?: boolean;
  /** Open paused at this round (with keys), or end at it. */
  readonly round?: number | undefined;
  /** A node to point out; without it, the one whose code failed. */
  readonly mark?: NodeId | undefined;
  /** The peer whose belief is traced, instead of the one that the run is about. */
  readonly about?: NodeId | undefined;
  readonly rerun?: Rerun | undefined;
  readonly inspect?: Inspect | undefined;
  /** Each update repeats the run with `rerun`, and is then shown as a notice. */
  readonly follow?: FollowSaves<string> | undefined;
  /**
   * Connects the viewer to a recording that is still growing. Undefined means that it failed, and closes the viewer.
   */
  readonly followGrowth?: ((listener: (recording: Recording | undefined) => void) => void) | undefined;
  /** The viewer was opened from something to which the reader goes back. */
  readonly within?: boolean;
}

/** What was on the screen when the reader left. */
export interface Played {
  readonly film: Recording;
  readonly round: number;
  /** The reader pressed Ctrl-C, and so wants to leave everything. */
  readonly interrupted: boolean;
}

/** Shows a film: with keys, without, or as lines, as the options and the terminal have it. */
export async function playFilm(film: Recording, io: Io, options: PlayOptions = {}): Promise<Played> {
  const { stdout, env } = io;
  const mark = options.mark ?? film.fault?.node;
  if (isPlain(io, options)) {
    const spot = plainSpot(film, options.round, options.mark);
    const isUtf8 = printsUtf8(env, io.platform);
    const details = [...spot, ...(await plainNode(film, options, isUtf8))];
    const isPicture = stdout.isTTY !== true && options.plain !== true && !wantsAccessible(env);
    const printed = isPicture ? printedPicture(film, details) : [...plainLines(film), ...details];
    const lines = printed.map((text) => (isUtf8 ? text : ascii(text)));
    stdout.write(`${lines.flatMap((text) => withinTerminal(text, io)).join('\n')}\n`);
    return { film, round: film.frames.at(-1)!.round, interrupted: false };
  }
  return opensViewer(io, options) ? view(film, io, { ...options, mark }) : playOnce(film, io, { ...options, mark });
}

function isPlain({ stdout, env }: Io, { plain }: PlayOptions): boolean {
  return plain === true || stdout.isTTY !== true || wantsPlain(env);
}

export function opensViewer(io: Io, options: PlayOptions): boolean {
  return !isPlain(io, options) && options.keys === true && io.stdin.isTTY === true;
}

/** Why the selected node holds what it does and, if a round is selected too, what it did in that round. */
async function plainNode(
  film: Recording,
  { mark: node, round, about, inspect }: PlayOptions,
  isUtf8: boolean,
): Promise<string[]> {
  if (node === undefined) return [];
  const lines = whyLines(film, round ?? Infinity, node, undefined, isUtf8, about).map(textOf);
  const subjects = subjectsOf(film, round ?? Infinity, node);
  if (subjects.length > 1) lines.push(`To trace another of its beliefs, add --about and one of: ${subjects.join(' ')}`);
  if (round === undefined || inspect === undefined) return lines;
  try {
    const { history } = await inspect(film.scenario, { node, round });
    return [...lines, ...plainEvents(history, Math.min(round, film.frames.length - 1), isUtf8)];
  } catch (error) {
    return [...lines, `no events: ${sentenceOf(error)}`];
  }
}

/** A terminal breaks long lines in the middle of a word; a pipe gets each line whole. */
function withinTerminal(text: string, { stdout }: Io): string[] {
  const columns = stdout.isTTY === true ? (stdout.columns ?? 0) : 0;
  return columns > 0 && text.length > columns ? wrap(text, columns) : [text];
}

/** Without keys, the learner cannot skip ahead, so the run plays quickly. */
async function playOnce(film: Recording, io: Io, { round = Infinity, mark }: PlayOptions): Promise<Played> {
  const level = colourLevel(io.env, io.stdout);
  const unicode = knowsUnicode(io.env, io.platform);
  let player = openPlayer(film, { pace: 'quick', hasMotion: wantsMotion(io.env) });
  const frame = (): Line[] => drawPlayer(player, sizeOf(io.stdout), { unicode, mark });
  const screen = openScreenOn(io, () => screen.draw(frame()));
  try {
    screen.draw(frame());
    await new Promise<void>((resolve) => {
      const clock = new FrameClock(io, (milliseconds) => {
        player = advance(player, milliseconds);
        if (player.round > round) player = seek(player, round);
        screen.draw(frame());
        clock.setRunning(player.isPlaying);
        if (!player.isPlaying) resolve();
      });
      clock.setRunning(true);
    });
  } finally {
    screen.close();
  }
  io.stdout.write(`${paint(frame(), level)}\n`);
  return { film, round: player.round, interrupted: false };
}

const HELP_NOTES = [
  'Faults take effect in the next round. With a node selected, the story is left out, and every round plays in full.',
  'A busy round draws only some messages. * marks the path to the selected node.',
];

export function drawViewer(viewer: Viewer, size: Size, unicode: boolean): Line[] {
  const { player, help, events, why, mark, notice, order, timeline, messages } = viewer;
  const { recording, round } = player;
  if (help !== undefined)
    return drawHelp(available(VIEWER_KEYS, viewer), [...HELP_NOTES, topicOf(recording).note], help, size);
  if (events !== undefined) return drawEvents(events, size, unicode);
  if (why !== undefined) return drawWhy(recording, round, mark!, size, unicode, why);
  const status = statusOf(viewer) + (player.speed === 1 ? '' : ` ${player.speed}x`);
  const keys = menuOf(VIEWER_KEYS, viewer);
  return drawPlayer(player, size, { unicode, mark, status, keys, notice, order, timeline, messages });
}

function view(film: Recording, io: Io, options: PlayOptions): Promise<Played> {
  const { rerun, inspect, round, mark, about, within } = options;
  const unicode = knowsUnicode(io.env, io.platform);
  return new Promise((resolve, reject) => {
    let viewer = openViewer(film, {
      round,
      mark,
      about,
      within,
      canRerun: rerun !== undefined,
      canInspect: inspect !== undefined,
      hasMotion: wantsMotion(io.env),
    });
    let recording = false;
    const draw = (): void => {
      const size = screen.size();
      screen.draw(withOutdatedMark(drawViewer(viewer, size, unicode), viewer.outdated, size.columns, unicode));
    };
    const act = (action: Action): void => change(() => update(viewer, action));
    const change = (next: () => Viewer): void => {
      if (viewer.over) return;
      try {
        viewer = next();
        if (viewer.over) {
          screen.close();
          resolve({ film: viewer.player.recording, round: viewer.player.round, interrupted: viewer.interrupted });
          return;
        }
        record();
        draw();
        clock.setRunning(isMoving(viewer));
      } catch (error) {
        screen.close();
        reject(error);
      }
    };
    // One at a time: what was wanted meanwhile comes next.
    const record = (): void => {
      if (recording) return;
      const work = viewer.wanted === undefined ? inspectPending(viewer, inspect) : playAgain(viewer.wanted, rerun!);
      recording = work !== undefined;
      void work?.then((action) => {
        recording = false;
        act(action);
      });
    };
    const clock = new FrameClock(io, (milliseconds) => {
      act({ type: 'tick', milliseconds });
      return stillFor(viewer.player);
    });
    const screen = openScreenOn(io, draw, () => {
      clock.setRunning(false);
      stopListening();
      stopFollowing?.();
    });
    const stopListening = listenToKeys(io.stdin, (key) => change(() => press(viewer, key, screen.size())), {
      screen,
      later: io.later,
    });
    const stopFollowing = options.follow?.({
      markOutdated: (reason) => act({ type: 'outdated', reason }),
      refresh: (notice) => act({ type: 'saved', notice }),
      close: () => act({ type: 'closed' }),
    });
    draw();
    clock.setRunning(isMoving(viewer));
    options.followGrowth?.((grown) =>
      act(grown === undefined ? { type: 'closed' } : { type: 'grown', recording: grown }),
    );
  });
}

function inspectPending(
  { player: { recording: film }, events, outdated }: Viewer,
  inspect: Inspect | undefined,
): Promise<Action> | undefined {
  const pending = events?.navigation.pending;
  if (pending === undefined || inspect === undefined || outdated !== undefined || film.isGrowing === true)
    return undefined;
  const round = 'round' in pending ? pending.round : currentEvent(events!.navigation)?.round;
  return inspect(film.scenario, { node: pending.node, round })
    .catch(sentenceOf)
    .then((result) => ({ type: 'inspected', of: film, result }));
}

async function playAgain(of: Wanted, rerun: Rerun): Promise<Action> {
  try {
    const film = await rerun(of.scenario);
    return film === undefined
      ? { type: 'refused', of, sentence: 'that run could not be recorded' }
      : { type: 'film', of, film };
  } catch (error) {
    return { type: 'refused', of, sentence: sentenceOf(error) };
  }
}
