import { toCast, type TimedFrame } from '../terminal/cast.ts';
import type { Line, Size } from '../platform/text/line.ts';
import { toMovingSvg, toSvg } from '../terminal/svg.ts';
import { ascii } from '../platform/text/line.ts';
import type { Recording } from '../recording/recording.ts';
import { drawPlayer } from './layout/frame.ts';
import { advance, cueOf, openPlayer, seek, stillFor, type Player } from '../playback/player.ts';

/** What is taken home has this size, whatever terminal it was made in. */
const SIZE: Size = { columns: 80, rows: 24 };
/** Milliseconds between the frames of a moving picture. A key moment gets smoother motion than its repeats. */
const FRAME_MS = { moment: 100, repeat: 140 };
/** At the steady pace, a longer run plays faster. */
const MAX_STEADY_ROUNDS = 16;

/** Which round stands still, and who is pointed out. */
export interface Wanted {
  readonly round?: number | undefined;
  readonly mark?: number | undefined;
}

type Timing = Partial<Pick<Player, 'pace' | 'speed'>>;

/** One frame as a picture: the last one, unless told. */
export function stillSvg(film: Recording, { round, mark }: Wanted = {}): string {
  return toSvg(draw(seek(openPlayer(film), round ?? Infinity), mark), SIZE.columns, titleOf(film, within(film, round)));
}

/** The run as a picture that moves, without scripts. It stands still at `round` for whoever wants no movement. */
export function movingSvg(film: Recording, { round, mark }: Wanted = {}, timing: Timing = {}, { opensOnEnd = false } = {}): string {
  const frames = playAll(film, mark, round, timing);
  const still = frames.findLastIndex((frame) => frame.round <= within(film, round));
  return toMovingSvg(frames, still, SIZE.columns, titleOf(film, within(film, round)), opensOnEnd);
}

/** The run as a recording for asciinema's player. */
export function castOf(film: Recording, { mark }: Wanted = {}): string {
  return toCast(playAll(film, mark), SIZE, ascii(film.title));
}

function draw(player: Player, mark: Wanted['mark']): Line[] {
  return drawPlayer(player, SIZE, { unicode: true, mark });
}

/** The end of `stillRound` is always one of the frames. */
function playAll(recording: Recording, mark: Wanted['mark'], stillRound = Infinity, timing: Timing = {}): (TimedFrame & { readonly round: number })[] {
  const steady = { pace: 'steady', speed: Math.max(1, recording.frames.length / MAX_STEADY_ROUNDS) } as const;
  const hasMotion = recording.frames[0]!.motion !== undefined;
  let player = openPlayer(recording, { hasMotion, ...(mark === undefined ? timing : steady) });
  let time = 0;
  const frames = [{ lines: draw(player, mark), seconds: 0, round: 0 }];
  while (player.isPlaying) {
    const delay = Math.max(Math.ceil(stillFor(player)), cueOf(player).spotlight === undefined ? FRAME_MS.repeat : FRAME_MS.moment);
    time += delay;
    const next = advance(player, delay);
    if (player.round <= stillRound && next.round > stillRound) {
      frames.push({ lines: draw(seek(player, stillRound), mark), seconds: time / 1000, round: stillRound });
      time += FRAME_MS.repeat;
    }
    player = next;
    frames.push({ lines: draw(player, mark), seconds: time / 1000, round: player.round });
  }
  return frames;
}

function within(film: Recording, round: number | undefined): number {
  return Math.min(film.frames.length - 1, round ?? Infinity);
}

function titleOf({ title, scenario, frames }: Recording, position: number): string {
  const picture = frames[0]!.motion === undefined ? 'a grid of nodes, a timeline with one row per round' : 'the nodes, the messages between them';
  return `${ascii(title)}, ${scenario.nodes} nodes, round ${position}: ${picture}, and a chart`;
}
