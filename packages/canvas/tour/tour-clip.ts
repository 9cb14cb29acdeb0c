/** The part of a run that a screen of the tour plays, and what the reader is told about it. */
import type { Verdict } from '../../../src/course/claims/decision.ts';
import { liveNodes } from '../../../src/recording/reading.ts';
import type { Flight, Frame, Recording } from '../../../src/recording/recording.ts';
import { counted, flightsIn } from '../../../src/recording/story/moment.ts';
import { isSync } from '../../../src/recording/views/messages.ts';
import { contextOf, rolesAfter } from '../../../src/recording/views/scene.ts';
import { warpOf } from '../../../src/recording/warp.ts';
import type { Run } from '../run/run.ts';
import type { Screen } from './tour.ts';

const SECONDS = { message: 1.3, round: 1.2, shortest: 2.5, longest: 5 };
/** A message has taken effect this far after its arrival, as a share of a round. */
const INSTANT = 1e-4;
const CRASHES_PER_ROUND = 3;

export interface Clip {
  /** Positions of the playhead. */
  readonly start: number;
  readonly end: number;
  readonly seconds: number;
  /** The only messages to draw, with their labels. If it is empty, the view chooses them. */
  readonly featured: ReadonlyMap<Flight, string>;
}

export function clipOf({ from, to, messages }: Screen, run: Run): Clip {
  const source = run.source!;
  const end = to === 'all' ? roundOfLastNews(run, from) : Math.min(to, run.end);
  if (messages.length > 0) source.record(end);
  const flights = flightsIn(source.recording, end);
  const featured = new Map<Flight, string>();
  for (const wanted of messages) {
    const matches = flights.filter(
      (each) => each.message.type === wanted.type && each.from === wanted.from && each.to === wanted.to,
    );
    const flight = matches.find(({ news }) => news.length > 0) ?? matches[0];
    if (flight !== undefined) featured.set(flight, wanted.label);
  }
  if (featured.size === 0) {
    const seconds = Math.max(SECONDS.shortest, Math.min(SECONDS.longest, (end - from) * SECONDS.round));
    return { start: Math.min(from, end), end, seconds, featured };
  }
  const warp = warpOf(flights);
  const departures = new Set([...featured.keys()].map(({ depart }) => depart));
  return {
    start: end - 1 + warp.phaseOf(Math.min(...departures)) + INSTANT,
    end: end - 1 + Math.max(...[...featured.keys()].map((flight) => warp.endOf(flight))) + INSTANT,
    seconds: departures.size * SECONDS.message,
    featured,
  };
}

/** All live nodes have heard, or none has. */
export function isDecided({ knowing, susceptible }: Frame): boolean {
  return knowing === 0 || susceptible === 0;
}

/** The first round after `from` that is decided. */
function roundOfLastNews({ source }: Run, from: number): number {
  let round = from + 1;
  while (source!.record(round) >= round && !isDecided(source!.recording.frames[round]!)) round++;
  return Math.min(round, source!.record(round));
}

/** The attack for a reader who makes none: it crashes a few of the nodes that have heard, in every round. */
export function scriptAttack({ from }: Screen, run: Run): void {
  for (run.seek(from); run.frame!.susceptible > 0 && run.now.round < run.end; run.step(1)) {
    const hot = rolesAfter(contextOf(run.film!, run.frame!)).flatMap((role, node) => (role === 'hot' ? node : []));
    for (const node of hot.slice(0, CRASHES_PER_ROUND)) run.kill(node);
  }
}

/** What a screen's result or chart can name. */
const FIGURES: Readonly<Record<string, (frame: Frame, recording: Recording) => number>> = {
  round: ({ round }) => round,
  heard: ({ knowing }) => knowing,
  missed: ({ susceptible }) => susceptible,
  live: (frame, recording) => liveNodes(recording, frame),
  crashed: ({ crashed }) => crashed,
  messages: ({ total }) => total.sent + total.others,
  rate: ({ now }) => now.sent,
  reached: ({ now }) => now.sent - now.duplicates,
  wasted: ({ total }) => total.duplicates,
  spent: ({ round }, recording) => newsAndRepairUpTo(round, recording),
  fanout: (_, { scenario }) => scenario.fanout,
};

/** A chart asks for every round whenever it is painted. A run is identified by its first frame. */
const spentByRound = new WeakMap<Frame, number[]>();

/** Leaves out probes, membership updates and replies, which a run sends with or without repair. */
function newsAndRepairUpTo(last: number, recording: Recording): number {
  const isCounted = (flight: Flight): boolean => flight.depart >= 0 && (flight.value !== -1 || isSync(flight));
  const counts = spentByRound.get(recording.frames[0]!) ?? [0];
  spentByRound.set(recording.frames[0]!, counts);
  while (counts.length <= last)
    counts.push(counts.at(-1)! + flightsIn(recording, counts.length).filter(isCounted).length);
  return counts[last]!;
}

export function figureOf(name: string, frame: Frame, recording: Recording): number {
  return FIGURES[name]!(frame, recording);
}

/** `{missed}` becomes a figure of the frame, and `{missed node}` adds its noun. */
export function fillIn(text: string, frame: Frame, recording: Recording): string {
  return text.replaceAll(/\{(\w+)(?: (\w+))?\}/g, (_, name: string, noun?: string) => {
    const figure = figureOf(name, frame, recording);
    return noun === undefined ? String(figure) : counted(figure, noun);
  });
}

export function resultOf({ results }: Screen, { frame, film }: Run, isScripted = false): string {
  const [usual = '', stopped = usual, scripted = usual] = results;
  const own = frame!.knowing === 0 ? stopped : usual;
  return fillIn(isScripted ? scripted : own, frame!, film!);
}

/** Undefined if the reader skipped the question. */
export function judgeGuess({ guesses }: Screen, index: number): Verdict | undefined {
  const guess = guesses[index];
  if (guess === undefined) return undefined;
  const answer = guess.isRight ? 'That is right.' : `The answer is ${guesses.find(({ isRight }) => isRight)!.text}.`;
  return { isRight: guess.isRight, text: `You guessed ${guess.text}. ${answer}` };
}
