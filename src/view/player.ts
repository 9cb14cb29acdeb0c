import type { NodeId } from '../gossip/types.ts';
import { sentenceOf } from '../platform/text/brief.ts';
import type { Scenario } from '../sim/scenario.ts';
import { colourLevel, knowsUnicode, printsUtf8, wantsMotion, wantsPlain, type ColourLevel } from '../terminal/colour.ts';
import type { Recording } from '../recording/recording.ts';
import { drawFrame } from './frame.ts';
import type { FrameOptions } from './scene.ts';
import { drawHelp } from './help.ts';
import { animate, playThrough } from './network/pace.ts';
import type { Io } from '../terminal/io.ts';
import { listenToKeys } from '../terminal/keys.ts';
import { ascii, textOf, type Line } from '../terminal/line.ts';
import { wrap } from '../terminal/wrap.ts';
import { paint, painter } from '../terminal/paint.ts';
import { plainLines, plainSpot } from './plain.ts';
import { topicOf } from './topics/topics.ts';
import { drawWhy, subjectsOf, whyLines } from './explain-belief.ts';
import { drawEvents, plainEvents } from './events/draw.ts';
import { currentEvent } from './events/navigation.ts';
import type { Inspection } from '../recording/session.ts';
import { openScreen, sizeOf } from '../terminal/screen.ts';
import { advance, isMoving, keysOf, openViewer, speedOf, statusOf, type Action, type Inspected, type Viewer, type Wanted } from './viewer.ts';
import { withOutdatedMark, type FollowSaves } from './follow-saves.ts';

/** Records the same code in another world. What it rejects with is shown to the reader. */
export type Rerun = (scenario: Scenario) => Promise<Recording | undefined>;

/** Repeats a run, and records the events of one node. */
export type Inspect = (scenario: Scenario, inspection: Inspection) => Promise<Inspected>;

export interface PlayOptions {
  /** One line a round, never repainted. A pipe, `ACCESSIBLE=1` and TERM=dumb mean the same. */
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
  const { stdin, stdout, env } = io;
  const mark = options.mark ?? film.fault?.node;
  if (options.plain === true || stdout.isTTY !== true || wantsPlain(env)) {
    const spot = plainSpot(film, options.round, options.mark);
    const isUtf8 = printsUtf8(env, io.platform);
    const lines = [...plainLines(film), ...spot, ...(await plainNode(film, options, isUtf8))].map((text) => (isUtf8 ? text : ascii(text)));
    stdout.write(`${lines.flatMap((text) => withinTerminal(text, io)).join('\n')}\n`);
    return { film, round: film.frames.at(-1)!.round, interrupted: false };
  }
  return options.keys === true && stdin.isTTY === true ? view(film, io, { ...options, mark }) : playOnce(film, io, { ...options, mark });
}

/** Why the selected node holds what it does and, if a round is selected too, what it did in that round. */
async function plainNode(film: Recording, { mark: node, round, about, inspect }: PlayOptions, isUtf8: boolean): Promise<string[]> {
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

/** Without keys a film lasts about this long, however many rounds it has. Milliseconds. */
const WHOLE_FILM = 5000;
const SLOWEST = 500;

async function playOnce(film: Recording, io: Io, options: PlayOptions): Promise<Played> {
  const level = colourLevel(io.env, io.stdout);
  const unicode = knowsUnicode(io.env, io.platform);
  const last = Math.min(film.frames.length - 1, options.round ?? Infinity);
  let position = 0;
  const frame = (): Line[] => drawFrame(film, position, sizeOf(io.stdout), { unicode, mark: options.mark, playing: position < last });
  const screen = openScreenOn(io, level, () => screen.draw(frame()));
  try {
    screen.draw(frame());
    const milliseconds = Math.min(SLOWEST * film.frames.length, WHOLE_FILM);
    await new Promise<void>((resolve) => {
      playThrough(film, { clock: io, milliseconds, hasMotion: wantsMotion(io.env), last }, (reached) => {
        position = reached;
        screen.draw(frame());
        if (reached >= last) resolve();
      });
    });
  } finally {
    screen.close();
  }
  position = last;
  io.stdout.write(`${paint(frame(), level)}\n`);
  return { film, round: film.frames[last]!.round, interrupted: false };
}

function openScreenOn({ stdout, host, writeNow }: Io, level: ColourLevel, onResize: () => void, onClose = (): void => {}) {
  return openScreen({ output: stdout, paint: painter(level), host, writeNow, onResize, onClose });
}

/** What a viewer shows: a frame, or the help. */
export function drawViewer(viewer: Viewer, size: { columns: number; rows: number }, unicode: boolean): Line[] {
  const { help: page, canRerun } = viewer;
  if (page !== undefined) return drawHelp({ note: topicOf(viewer.film).note, canRerun, page }, size);
  if (viewer.events !== undefined) return drawEvents(viewer.events, size, unicode);
  if (viewer.why !== undefined) return drawWhy(viewer.film, viewer.position, viewer.mark!, size, unicode, viewer.why);
  const options: FrameOptions = {
    unicode,
    mark: viewer.mark,
    playing: viewer.playing,
    status: statusOf(viewer),
    speed: speedOf(viewer),
    keys: keysOf(viewer),
    notice: viewer.notice,
    order: viewer.order,
    timeline: viewer.timeline,
    messages: viewer.messages,
  };
  return drawFrame(viewer.film, viewer.position + viewer.phase, size, options);
}

function view(film: Recording, io: Io, options: PlayOptions): Promise<Played> {
  const { rerun, inspect, round, mark, about, within } = options;
  const unicode = knowsUnicode(io.env, io.platform);
  return new Promise((resolve, reject) => {
    let viewer = openViewer(film, { round, mark, about, within, canRerun: rerun !== undefined, canInspect: inspect !== undefined });
    let recording = false;
    let cancelTick = (): void => {};
    const draw = (): void => {
      const size = screen.size();
      screen.draw(withOutdatedMark(drawViewer(viewer, size, unicode), viewer.outdated, size.columns, unicode));
    };
    const act = (action: Action): void => {
      if (viewer.over) return;
      try {
        const before = viewer;
        viewer = advance(viewer, action);
        if (viewer.over) {
          screen.close();
          resolve({ film: viewer.film, round: viewer.film.frames[viewer.position]!.round, interrupted: viewer.interrupted });
          return;
        }
        record();
        draw();
        if (viewer.position !== before.position || isMoving(viewer) !== isMoving(before) || viewer.speed !== before.speed) schedule();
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
    const schedule = (): void => {
      cancelTick();
      if (!isMoving(viewer)) return;
      const from = viewer.phase;
      const milliseconds = ((1 - from) * 1000) / viewer.speed;
      const show = (share: number): void => act(share < 1 ? { type: 'moved', phase: from + (1 - from) * share } : { type: 'tick' });
      const isAnimated = wantsMotion(io.env) && viewer.film.frames[viewer.position + 1]?.motion !== undefined;
      cancelTick = animate(io, milliseconds, show, isAnimated ? undefined : milliseconds);
    };
    const screen = openScreenOn(io, colourLevel(io.env, io.stdout), draw, () => {
      cancelTick();
      stopListening();
      stopFollowing?.();
    });
    const stopListening = listenToKeys(io.stdin, (key) => act({ type: 'key', key, size: screen.size() }));
    const stopFollowing = options.follow?.({
      markOutdated: (reason) => act({ type: 'outdated', reason }),
      refresh: (notice) => act({ type: 'saved', notice }),
      close: () => act({ type: 'closed' }),
    });
    draw();
    schedule();
  });
}

function inspectPending({ film, events, outdated }: Viewer, inspect: Inspect | undefined): Promise<Action> | undefined {
  const pending = events?.navigation.pending;
  if (pending === undefined || inspect === undefined || outdated !== undefined) return undefined;
  const round = 'round' in pending ? pending.round : currentEvent(events!.navigation)?.round;
  return inspect(film.scenario, { node: pending.node, round })
    .catch(sentenceOf)
    .then((result) => ({ type: 'inspected', of: film, result }));
}

async function playAgain(of: Wanted, rerun: Rerun): Promise<Action> {
  try {
    const film = await rerun(of.scenario);
    return film === undefined ? { type: 'refused', of, sentence: 'that run could not be recorded' } : { type: 'film', of, film };
  } catch (error) {
    return { type: 'refused', of, sentence: sentenceOf(error) };
  }
}
