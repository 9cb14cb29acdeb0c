/** Where a run is, and how it moves on. Every front end keeps a `Player`, gives it time, and draws its `Cue`. */
import type { Recording } from '../recording/recording.ts';
import { END_OF_ROUND, LOOKAHEAD_ROUNDS } from '../recording/story/moment.ts';
import type { Spotlight } from '../recording/story/spotlight.ts';
import { runningTotal, storyOf } from '../recording/story/story.ts';
import { beatsIn, FLIGHT_MS, MIN_VISIBLE_MS, type Beat, type Pace } from './pace.ts';

export const SPEEDS = [0.5, 1, 2, 4, 8, 16] as const;

const ROUND_OVER = Infinity;
/** Phase 0 would be the end of the previous round. */
export const FIRST_PHASE = 0.001;

export interface Player {
  readonly recording: Recording;
  /** The round on screen. */
  readonly round: number;
  /** How long it has played, in milliseconds at normal speed. Infinity once it is over. */
  readonly elapsed: number;
  readonly isPlaying: boolean;
  /** A round that the learner has asked for, and that has not been recorded yet. */
  readonly awaitedRound?: number | undefined;
  readonly pace: Pace;
  readonly speed: number;
  /** Without motion, each beat is a still of its end. */
  readonly hasMotion: boolean;
}

export interface Caption {
  readonly text: string;
  /** It follows the text where there is room. */
  readonly detail?: string | undefined;
  /** False for a running total between the key moments. */
  readonly isCurrent: boolean;
  /** The run has ended, so the text may take rows from the picture. */
  readonly isConclusion?: boolean;
}

/** What to draw now. */
export interface Cue {
  /** 3 is the end of round 3, and 3.5 is halfway through round 4. */
  readonly position: number;
  readonly caption?: Caption;
  readonly spotlight?: Spotlight;
  readonly hidesMessages?: boolean;
}

export function openPlayer(
  recording: Recording,
  settings: Partial<Pick<Player, 'pace' | 'speed' | 'hasMotion'>> = {},
): Player {
  const { pace = 'story', speed = 1, hasMotion = true } = settings;
  return { recording, round: 0, elapsed: ROUND_OVER, isPlaying: true, pace, speed, hasMotion };
}

/** The last round that can be shown now. */
function lastRound({ recording: { frames, isGrowing } }: Player): number {
  return Math.max(0, frames.length - 1 - (isGrowing === true ? LOOKAHEAD_ROUNDS : 0));
}

export function isAtEnd(player: Player): boolean {
  return player.recording.isGrowing !== true && player.round === lastRound(player) && player.elapsed === ROUND_OVER;
}

/** Keeps the place in a recording that has grown, or that was recorded again. */
export function withRecording(player: Player, recording: Recording): Player {
  const next = { ...player, recording };
  if (next.awaitedRound !== undefined) return seek(next, next.awaitedRound);
  return next.round > lastRound(next) ? seek(next, Infinity) : next;
}

/** A player that catches up with a growing recording waits for it. */
export function advance(player: Player, milliseconds: number): Player {
  if (!player.isPlaying) return player;
  let { round, elapsed } = player;
  let left = milliseconds * player.speed;
  while (true) {
    const rest = Math.max(0, (beatsOf(player, round).at(-1)?.end ?? 0) - elapsed);
    if (left < rest) return { ...player, round, elapsed: elapsed + left };
    if (round >= lastRound(player)) {
      return { ...player, round, elapsed: ROUND_OVER, isPlaying: player.recording.isGrowing === true };
    }
    left -= rest;
    round++;
    elapsed = 0;
  }
}

/** Pauses at the end of `round`, or of the last one that there is. */
export function seek(player: Player, round: number): Player {
  const awaitedRound = player.recording.isGrowing === true && round > lastRound(player) ? round : undefined;
  return {
    ...player,
    awaitedRound,
    round: Math.max(0, Math.min(round, lastRound(player))),
    elapsed: ROUND_OVER,
    isPlaying: false,
  };
}

/** Another pace divides a round differently, so the current round ends. */
export function withPace(player: Player, pace: Pace): Player {
  return pace === player.pace ? player : { ...player, pace, elapsed: ROUND_OVER };
}

/** Pauses, resumes, or replays a run that has ended. */
export function toggle(player: Player): Player {
  const next = underControl(player);
  if (player.isPlaying) return { ...next, isPlaying: false };
  return { ...(isAtEnd(next) ? seek(next, 0) : next), isPlaying: true };
}

/** Pauses at the next or previous stop. Each key moment is a stop, and so is the end of each round. */
export function step(from: Player, direction: 1 | -1): Player {
  const player = { ...underControl(from), isPlaying: false };
  const { round, elapsed } = player;
  const stopsIn = (each: number): number[] => {
    const moments = beatsOf(player, each).filter(({ moment }) => moment !== undefined && moment.at !== END_OF_ROUND);
    return [...moments.map(arrivalOf), ROUND_OVER];
  };
  if (direction === -1) {
    const start = currentBeat(player)?.start ?? elapsed;
    const previous = stopsIn(round).findLast((stop) => stop < start);
    return previous === undefined ? seek(player, round - 1) : { ...player, elapsed: previous };
  }
  // A still already shows the end of its moment.
  const beat = player.hasMotion ? undefined : currentBeat(player);
  const shown = Math.max(elapsed, beat === undefined ? 0 : arrivalOf(beat));
  const next = stopsIn(round).find((stop) => stop > shown);
  if (next !== undefined) return { ...player, elapsed: next };
  return round === lastRound(player) ? player : { ...player, round: round + 1, elapsed: stopsIn(round + 1)[0]! };
}

export function changeSpeed(player: Player, direction: 1 | -1): Player {
  const index = SPEEDS.findIndex((speed) => speed === player.speed);
  return { ...player, speed: SPEEDS[index + direction] ?? player.speed };
}

/** A learner who takes control of a quick run wants to see its story. */
function underControl(player: Player): Player {
  return { ...withPace(player, player.pace === 'quick' ? 'story' : player.pace), awaitedRound: undefined };
}

export function cueOf(player: Player): Cue {
  const { round, elapsed, hasMotion, isPlaying, pace } = player;
  const beat = currentBeat(player);
  if (beat === undefined) return { position: round, caption: captionBetweenMoments(player) };
  const { moment, start, duration } = beat;
  if (moment === undefined) {
    const phase = hasMotion ? Math.max(FIRST_PHASE, (elapsed - start) / duration) : 1;
    const hidesMessages = isPlaying && pace === 'story' && duration < MIN_VISIBLE_MS;
    return { position: round - 1 + phase, caption: captionBetweenMoments(player), hidesMessages };
  }
  const flown = Math.min(moment.legs.length, hasMotion ? (elapsed - start) / FLIGHT_MS : Infinity);
  // The outcome appears when the last message arrives, unless an earlier moment has already shown that instant.
  const shown = beatsOf(player, round).findLast((each) => each.start < start)?.moment?.at ?? 0;
  const at = flown < moment.legs.length ? Math.max(shown, moment.at - 1) : moment.at;
  return {
    position: moment.at === END_OF_ROUND ? round : round - 1 + FIRST_PHASE,
    caption: { text: moment.sentence, isCurrent: true },
    spotlight: { moment, flown, at },
  };
}

/** For how many milliseconds the picture will stay as it is. */
export function stillFor(player: Player): number {
  const beat = currentBeat(player);
  if (beat === undefined) return 0;
  const isStill = !player.hasMotion || (beat.moment !== undefined && player.elapsed >= arrivalOf(beat));
  return isStill ? (beat.end - player.elapsed) / player.speed : 0;
}

function captionBetweenMoments(player: Player): Caption {
  const { recording, round, elapsed, pace, isPlaying } = player;
  if (pace === 'quick' && isPlaying) return { text: 'Fast-forwarding to the result ...', isCurrent: false };
  const { moments, ending, detail } = storyOf(recording);
  if (isAtEnd(player)) return { text: ending!, detail, isCurrent: true, isConclusion: true };
  // A sentence is true of its own round. Later, the picture may contradict it.
  const reached = elapsed === ROUND_OVER ? END_OF_ROUND : 0;
  const latest = moments.findLast((each) => each.round === round && each.at <= reached);
  if (latest !== undefined && !isPlaying) return { text: latest.sentence, isCurrent: true };
  return { text: runningTotal(recording, elapsed === ROUND_OVER ? round : round - 1), isCurrent: false };
}

interface TimedBeat extends Beat {
  readonly start: number;
  readonly end: number;
}

function beatsOf({ recording, pace }: Player, round: number): TimedBeat[] {
  const beats: TimedBeat[] = [];
  for (const beat of round === 0 ? [] : beatsIn(recording, round, pace)) {
    const start = beats.at(-1)?.end ?? 0;
    beats.push({ ...beat, start, end: start + beat.duration });
  }
  return beats;
}

function currentBeat(player: Player): TimedBeat | undefined {
  return beatsOf(player, player.round).find(({ end }) => player.elapsed < end);
}

function arrivalOf({ start, moment }: TimedBeat): number {
  return start + (moment?.legs.length ?? 0) * FLIGHT_MS;
}
