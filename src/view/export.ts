import { toCast } from '../terminal/cast.ts';
import type { Line, Size } from '../terminal/line.ts';
import { toMovingSvg, toSvg } from '../terminal/svg.ts';
import { ascii } from '../terminal/line.ts';
import type { Recording } from '../recording/recording.ts';
import { drawFrame } from './frame.ts';
import type { FrameOptions } from './scene.ts';

/** What is taken home has this size, whatever terminal it was made in. */
const SIZE: Size = { columns: 80, rows: 24 };
/** How long a round is shown. */
const SECONDS = 0.8;
/** A longer film leaves rounds out, the last one never. */
const MOST_FRAMES = 120;
/** A short run shows each round in up to this many frames. */
const FRAMES_PER_ROUND = 8;

/** Which round stands still, and who is pointed out. */
export interface Wanted {
  readonly round?: number | undefined;
  readonly mark?: number | undefined;
}

/** One frame as a picture: the last one, unless told. */
export function stillSvg(film: Recording, { round, mark }: Wanted = {}): string {
  return toSvg(draw(film, within(film, round), { unicode: true, mark }), SIZE.columns, titleOf(film, within(film, round)));
}

/** The run as a picture that moves, without scripts. It stands still at `round` for whoever wants no movement. */
export function movingSvg(film: Recording, { round, mark }: Wanted = {}): string {
  const positions = shown(film);
  const still = positions.findLastIndex((position) => position <= within(film, round));
  return toMovingSvg(positions.map((position) => draw(film, position, { unicode: true, mark, playing: isPlaying(film, position) })), still, SIZE.columns, titleOf(film, within(film, round)), SECONDS / framesPerRound(film));
}

/** The run as a recording for asciinema's player. */
export function castOf(film: Recording, { mark }: Wanted = {}): string {
  return toCast(shown(film).map((position) => draw(film, position, { unicode: true, mark, playing: isPlaying(film, position) })), SIZE, ascii(film.title), SECONDS / framesPerRound(film));
}

function draw(film: Recording, position: number, options: FrameOptions): Line[] {
  return drawFrame(film, position, SIZE, options);
}

function framesPerRound({ frames }: Recording): number {
  return frames[0]!.motion === undefined ? 1 : Math.max(1, Math.min(FRAMES_PER_ROUND, Math.floor(MOST_FRAMES / frames.length)));
}

function isPlaying({ frames }: Recording, position: number): boolean {
  return position < frames.length - 1;
}

function shown(film: Recording): number[] {
  const parts = framesPerRound(film);
  if (parts > 1) return Array.from({ length: (film.frames.length - 1) * parts + 1 }, (_, i) => i / parts);
  const stride = Math.ceil(film.frames.length / MOST_FRAMES);
  return film.frames.flatMap((_, at) => (at % stride === 0 || at === film.frames.length - 1 ? [at] : []));
}

function within(film: Recording, round: number | undefined): number {
  return Math.min(film.frames.length - 1, round ?? Infinity);
}

function titleOf({ title, scenario, frames }: Recording, position: number): string {
  const picture = frames[0]!.motion === undefined ? 'a grid of nodes, a timeline with one row per round' : 'the nodes, the messages between them';
  return `${ascii(title)}, ${scenario.nodes} nodes, round ${position}: ${picture}, and a chart`;
}
