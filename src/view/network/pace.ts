/** Plays a recording in real time. */
import type { Recording } from '../../recording/recording.ts';
import { contextOf, messagesIn } from '../../recording/views/scene.ts';
import { warpOf } from '../../recording/warp.ts';
import type { Io } from '../../terminal/io.ts';

const FRAME_MS = 40;
/** Shares of a run's time. A round that introduces a kind of message gets more than one that repeats it. */
const QUIET_ROUND = 0.4;
const NOVELTY_FACTOR = 2.5;
const NOVEL_ROUNDS = 3;
const MAX_LEGS = 5;

export type Clock = Pick<Io, 'later' | 'now'>;

/**
 * Calls `show` with the share of `milliseconds` that has passed, and finally with 1. If showing a frame takes long,
 * frames are skipped, which leaves time for keys. Returns a function that stops it.
 */
export function animate(
  clock: Clock,
  milliseconds: number,
  show: (share: number) => void,
  frameMs = FRAME_MS,
): () => void {
  const start = clock.now();
  let isStopped = false;
  let cancel: () => void;
  const schedule = (delay: number): void => {
    const left = start + milliseconds - clock.now();
    cancel = clock.later(() => next(left <= delay), Math.max(0, Math.min(delay, left)));
  };
  const next = (isLast: boolean): void => {
    const began = clock.now();
    const share = isLast ? 1 : Math.min(1, (began - start) / milliseconds);
    show(share);
    const cost = clock.now() - began;
    if (share < 1 && !isStopped) schedule(Math.max(frameMs - cost, cost));
  };
  schedule(frameMs);
  return () => {
    isStopped = true;
    cancel();
  };
}

/**
 * Plays a whole run in a fixed time, and calls `show` with the playhead's position. Without motion, positions are
 * whole rounds at an even pace.
 */
export function playThrough(
  recording: Recording,
  { clock, milliseconds, hasMotion, last = recording.frames.length - 1 }: Playback,
  show: (position: number) => void,
): () => void {
  if (!hasMotion || recording.frames[0]!.motion === undefined) {
    return animate(clock, milliseconds, (share) => show(Math.round(share * last)), milliseconds / Math.max(1, last));
  }
  let positionAt: ((share: number) => number) | undefined;
  return animate(clock, milliseconds, (share) => show((positionAt ??= paceOf(recording, last))(share)));
}

export interface Playback {
  readonly clock: Clock;
  readonly milliseconds: number;
  readonly hasMotion: boolean;
  /** The round to stop at. */
  readonly last?: number;
}

/** Converts a share of the playing time to a position. Eventful rounds get the time that quiet ones do not need. */
export function paceOf(recording: Recording, last = recording.frames.length - 1): (share: number) => number {
  const seen = new Map<string, number>();
  const ends = [0];
  for (const frame of recording.frames.slice(1, last + 1)) {
    const bright = messagesIn(contextOf(recording, frame)).filter(({ isFaint }) => !isFaint);
    const kinds = new Set(bright.map(({ label, flight }) => `${label} ${flight.loss === 'cut'}`));
    for (const kind of kinds) seen.set(kind, (seen.get(kind) ?? 0) + 1);
    const isNovel = [...kinds].some((kind) => seen.get(kind)! <= NOVEL_ROUNDS);
    const legs = Math.min(MAX_LEGS, warpOf(bright.map(({ flight }) => flight)).legs);
    const weight = bright.length === 0 ? QUIET_ROUND : ((1 + legs) / 2) * (isNovel && last > 15 ? NOVELTY_FACTOR : 1);
    ends.push(ends.at(-1)! + weight);
  }
  return (share) => {
    const elapsed = share * ends.at(-1)!;
    const round = ends.findIndex((end) => end > elapsed);
    return round === -1 ? last : round - 1 + (elapsed - ends[round - 1]!) / (ends[round]! - ends[round - 1]!);
  };
}
