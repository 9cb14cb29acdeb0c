/** Plays back a run that was recorded elsewhere, such as in a worker. */
import type { NodeId } from '../../../src/gossip/types.ts';
import type { Flight, Frame, Recording } from '../../../src/recording/recording.ts';
import { roundAt, warpOf } from '../../../src/recording/warp.ts';
import { advance, cueOf, stillFor, type Cue, type Player } from '../../../src/playback/player.ts';
import { places, type Point } from './place.ts';
import type { Playhead } from './playhead.ts';
import { pendingIn, type Pending } from './run-state.ts';
import type { RunView } from './run.ts';
import { readSettings, type Settings } from './settings.ts';

/** A finished recording as a picture needs it. Its position always comes from its player. */
export class Replay implements RunView {
  readonly settings: Settings;
  readonly film: Recording;
  readonly places: readonly Point[];
  /** The last round. */
  readonly end: number;
  readonly paired = [];
  readonly asked = undefined;
  readonly cutLine = undefined;
  player: Player;
  /** The message that the learner has picked. The picture rests where it arrives. */
  message: Pick<Arrival, 'flight' | 'position'> | undefined;
  earlier: readonly number[] | undefined;
  chosen: NodeId | undefined;

  constructor(player: Player, step: number) {
    const { scenario, view, frames } = player.recording;
    this.player = player;
    this.end = frames.length - 1;
    this.settings = { ...readSettings({ getAttribute: () => null }), ...scenario, step, view };
    // The chart spans the scenario's rounds, and should end where the run did.
    this.film = { ...player.recording, scenario: { ...scenario, rounds: Math.max(1, this.end) } };
    this.places = places(scenario.nodes);
  }

  /** Returns false if the picture stays as it is. */
  advance(seconds: number): boolean {
    const isStill = stillFor(this.player) > seconds * 1000;
    this.player = advance(this.player, seconds * 1000);
    return !isStill;
  }

  get cue(): Cue {
    return cueOf(this.player);
  }

  get head(): Playhead {
    return { position: Math.min(this.end, (this.message ?? this.cue).position), playing: this.player.isPlaying };
  }

  get now(): { round: number; phase: number } {
    return roundAt(this.head.position);
  }

  get frame(): Frame | undefined {
    return this.film.frames[this.now.round];
  }

  get pending(): Pending[] {
    return pendingIn(this.film.scenario, this.now.round + 1);
  }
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
 * The message after or before the picked one. Without one, the search starts at the playhead. Many messages
 * arrive at the same instant, so a position alone does not identify one.
 */
export function nextArrival(run: Replay, direction: 1 | -1): Arrival | undefined {
  const { frames } = run.film;
  for (let round = Math.max(1, run.now.round); round >= 1 && round < frames.length; round += direction) {
    const arrivals = arrivalsIn(frames, round, run.chosen);
    if (direction === -1) arrivals.reverse();
    const index = arrivals.findIndex(({ flight }) => flight === run.message?.flight);
    const isAhead = ({ position }: Arrival): boolean => (position - run.head.position) * direction > 0;
    const next = index === -1 ? arrivals.find(isAhead) : arrivals[index + 1];
    if (next !== undefined) return next;
  }
  return undefined;
}
