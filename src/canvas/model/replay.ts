/** Plays back a run that was recorded elsewhere, such as in a worker. */
import type { NodeId } from '../../gossip/types.ts';
import type { Flight, Frame, Recording } from '../../recording/recording.ts';
import { places } from './place.ts';
import { Run } from './run.ts';
import { readSettings } from './settings.ts';
import { warpOf } from '../../recording/warp.ts';

/** The result can be played and searched, but not changed: it has no code to run. */
export function replayOf(recording: Recording, step: number): Run {
  const { scenario, view, frames } = recording;
  const last = frames.length - 1;
  const run = new Run({ ...readSettings({ getAttribute: () => null }), ...scenario, step, view }, () => []);
  // The chart spans the scenario's rounds, and should end where the run did.
  const trimmed = { ...recording, scenario: { ...scenario, rounds: Math.max(1, last) } };
  run.source = { recording: trimmed, isOver: true, record: () => last };
  run.places = places(scenario.nodes);
  return run;
}

/** A message, and the playhead position at which it arrives or is lost. */
export interface Arrival {
  readonly flight: Flight;
  readonly round: number;
  readonly position: number;
}

/** The messages of a round in the order of their arrival: all of them, or those to and from `node`. */
export function arrivalsIn(frames: readonly Frame[], round: number, node?: NodeId): Arrival[] {
  const motion = frames[round]?.motion;
  if (motion === undefined) return [];
  const warp = warpOf(motion.flights);
  return motion.flights
    .filter(({ from, to }) => node === undefined || from === node || to === node)
    .sort((a, b) => a.arrive - b.arrive)
    .map((flight) => ({ flight, round, position: round - 1 + warp.phaseOf(flight.arrive) + 1e-6 }));
}

/**
 * The message after or before `current`. Without a current message, the search starts at the playhead. Many messages
 * arrive at the same instant, so a position alone does not identify one.
 */
export function nextArrival(run: Run, current: Flight | undefined, direction: 1 | -1): Arrival | undefined {
  const { frames } = run.film!;
  for (let round = Math.max(1, run.now.round); round >= 1 && round < frames.length; round += direction) {
    const arrivals = arrivalsIn(frames, round, run.chosen);
    if (direction === -1) arrivals.reverse();
    const index = arrivals.findIndex(({ flight }) => flight === current);
    const isAhead = ({ position }: Arrival): boolean => (position - run.head.position) * direction > 0;
    const next = index === -1 ? arrivals.find(isAhead) : arrivals[index + 1];
    if (next !== undefined) return next;
  }
  return undefined;
}
