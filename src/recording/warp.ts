import { ROUND } from '../host/node/round.ts';
import type { Flight } from './recording.ts';

/** The share of a round's screen time in which messages move. The rest shows where they ended. */
export const MOVING = 0.85;
/** The simulator's default, in milliseconds. It paces a round in which no message arrives. */
const USUAL_LATENCY = 50;

/**
 * Converts between simulated time and screen time.
 *
 * In simulated time, a message takes 50 ms and most of the round is silent. On screen, events keep their order, but no
 * wait is longer than a typical message takes. A ping, its timeout and the ping-req therefore get equal shares.
 */
export interface Warp {
  /** How many messages could travel one after another in the round's screen time. */
  readonly legs: number;
  /** From milliseconds since the start of the round to its screen time, from 0 to 1. */
  phaseOf(at: number): number;
  timeOf(phase: number): number;
  /** The screen time at which a message stops moving. */
  endOf(flight: Flight): number;
  /** 0 when a message leaves, and 1 when it arrives or is lost. It is below 0 before that, and above 1 afterward. */
  progressOf(flight: Flight, phase: number): number;
}

export function warpOf(flights: readonly Flight[]): Warp {
  const latency = typicalLatency(flights);
  const startOf = ({ depart }: Flight): number => Math.max(0, depart);
  // The simulator drops a message as it is sent, but it needs time on screen to reach the place where it is lost.
  const endOf = (flight: Flight): number =>
    flight.arrive > flight.depart ? flight.arrive : Math.min(ROUND, flight.depart + latency);
  const instants = new Set([0, ...flights.map(startOf), ...flights.map(endOf)]);
  const times = instants.size > 1 ? [...instants].sort((a, b) => a - b) : [0, ROUND];
  const lengths = [0];
  for (let i = 1; i < times.length; i++) lengths.push(lengths[i - 1]! + Math.min(times[i]! - times[i - 1]!, latency));
  const phases = lengths.map((length) => (MOVING * length) / lengths.at(-1)!);
  const phaseOf = (at: number): number => interpolate(times, phases, at);
  return {
    legs: lengths.at(-1)! / latency,
    phaseOf,
    endOf: (flight) => phaseOf(endOf(flight)),
    timeOf: (phase) => (phase >= MOVING ? Infinity : interpolate(phases, times, phase)),
    progressOf(flight, phase) {
      const [start, end] = [phaseOf(startOf(flight)), phaseOf(endOf(flight))];
      const share = end > start ? (phase - start) / (end - start) : Number(phase >= end);
      // A message that spans two rounds is halfway there between them.
      const from = flight.depart < 0 ? 0.5 : 0;
      if (flight.outcome === 'under way') return from + (0.5 - from) * Math.min(1, share);
      return from + (1 - from) * share;
    },
  };
}

/** The round on screen at a playhead position, and how far it has played. Position 3.5 is halfway through round 4. */
export function roundAt(position: number): { round: number; phase: number } {
  const round = Math.max(0, Math.ceil(position - 1e-9));
  return { round, phase: round === 0 ? 1 : position - (round - 1) };
}

function typicalLatency(flights: readonly Flight[]): number {
  const durations = flights
    .filter(({ depart, arrive, outcome }) => arrive > depart && outcome !== 'under way')
    .map(({ depart, arrive }) => arrive - depart)
    .sort((a, b) => a - b);
  return durations[Math.floor(durations.length / 2)] ?? USUAL_LATENCY;
}

/** The piecewise linear function through the points `xs`, `ys`. It is constant outside them. */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  if (x <= xs[0]!) return ys[0]!;
  if (x >= xs.at(-1)!) return ys.at(-1)!;
  let [low, high] = [0, xs.length - 1];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (xs[middle]! <= x) low = middle;
    else high = middle;
  }
  return ys[low]! + ((x - xs[low]!) / (xs[high]! - xs[low]!)) * (ys[high]! - ys[low]!);
}
