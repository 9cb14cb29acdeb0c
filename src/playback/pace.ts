/** How long each part of a run stays on screen. All durations are in milliseconds, at normal speed. */
import { finalRound, latestPartitionSide, partitionSide } from '../recording/reading.ts';
import type { Recording } from '../recording/recording.ts';
import { END_OF_ROUND, type Moment } from '../recording/story/moment.ts';
import { storyOf } from '../recording/story/story.ts';

/**
 * - `story` gives the time to the key moments.
 * - `quick` goes straight to the result.
 * - `steady` gives every round the same time, for following one node's traffic.
 */
export type Pace = 'story' | 'quick' | 'steady';

/** A key moment, or without one, all the messages of a round. */
export interface Beat {
  readonly moment?: Moment;
  readonly duration: number;
}

export const FLIGHT_MS = 1000;
/** A shorter round would show its messages only as flicker. */
export const MIN_VISIBLE_MS = 200;

const STEADY_MS = 1000;
const QUICK = { round: 220, run: 5000 };
/** About 260 words per minute for a typical sentence. */
const READING = { start: 300, word: 205 };
/** The time to see what a message did. */
const ARRIVAL_MS = 700;
/** After each moment, the rounds that repeat it get faster and faster. */
const REPEAT = { first: 600, factor: 0.65, shortest: 120, run: 12_000 };
const RECOVERY_MS = 700;
const QUIET = { round: 50, run: 3000 };
/** For a run that the learner must read alone, because its story does not explain it. */
const UNEXPLAINED = { round: 600, run: 20_000 };

/** It depends only on the rounds so far and on the run's length, so a run can play while it is being recorded. */
export function beatsIn(recording: Recording, round: number, pace: Pace): Beat[] {
  if (pace === 'steady') return [{ duration: STEADY_MS }];
  if (pace === 'quick') return [{ duration: shareOf(QUICK, recording) }];
  const moments = storyOf(recording).moments.filter((moment) => moment.round === round);
  const beats = moments.map((moment) => ({ moment, duration: durationOf(moment) }));
  const during = beats.filter(({ moment }) => moment.at !== END_OF_ROUND);
  // Once a moment has shown part of the round, playing all of it would go back in time.
  if (during.some(({ moment }) => moment.at > 0)) return beats;
  return [...during, { duration: roundDuration(recording, round) }, ...beats.slice(during.length)];
}

function durationOf({ sentence, legs }: Moment): number {
  return Math.max(READING.start + READING.word * sentence.split(' ').length, legs.length * FLIGHT_MS + ARRIVAL_MS);
}

function roundDuration(recording: Recording, round: number): number {
  // The first round shows the routine traffic, even if it changes nothing.
  if (round > 1 && isQuiet(recording, round)) return shareOf(QUIET, recording);
  const { moments, isExplained } = storyOf(recording);
  if (!isExplained) return shareOf(UNEXPLAINED, recording);
  const { frames, scenario } = recording;
  // The rounds after a partition in which false positives rise and fall are the point of a repair.
  const [before, now] = [frames[round - 1]!, frames[round]!];
  const isRepair = partitionSide(recording, round) === undefined && latestPartitionSide(recording, round) !== undefined;
  const isEventful = isRepair && Math.abs(now.falsePositives - before.falsePositives) > scenario.nodes / 2;
  if (isEventful || before.falselyDead - now.falselyDead > scenario.nodes / 8) return RECOVERY_MS;
  const repeats = round - 1 - (moments.findLast((moment) => moment.round < round)?.round ?? 0);
  const shortest = shareOf({ round: REPEAT.shortest, run: REPEAT.run }, recording);
  return Math.max(shortest, REPEAT.first * REPEAT.factor ** repeats);
}

/** A round's time, shortened if the whole run would otherwise exceed its limit. */
function shareOf(limits: { readonly round: number; readonly run: number }, recording: Recording): number {
  return Math.min(limits.round, limits.run / finalRound(recording));
}

/** No node changes its value, its state or a belief. */
function isQuiet({ frames, changes }: Recording, round: number): boolean {
  const { callers, clients, removed, now } = frames[round]!;
  if (callers > 0 || (clients !== undefined && clients.events.length + now.news > 0)) return false;
  return removed === frames[round - 1]!.removed && !changes.rounds.includes(round);
}
