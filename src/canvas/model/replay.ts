/** Plays back a run that was recorded elsewhere, such as in a worker. */
import type { NodeId } from '../../gossip/types.ts';
import { Film } from './film.ts';
import type { Flight, Frame } from './frame.ts';
import { places } from './place.ts';
import { Run } from './run.ts';
import { readSettings, type Settings, type View } from './settings.ts';
import { warpOf } from './warp.ts';

/** A finished recording as plain data. */
export interface FilmData extends Pick<Film, 'scenario' | 'frames' | 'values'> {
  readonly step: number;
  readonly view: View;
}

class RecordedFilm extends Film {
  constructor({ scenario, view, frames, values }: FilmData) {
    super({ ...scenario, rounds: Math.max(1, frames.length) }, view, () => {
      throw new Error('a recording cannot run nodes');
    });
    for (const frame of frames) this.frames.push(frame);
    this.values.splice(0, Infinity, ...values);
  }

  override get over(): boolean {
    return true;
  }

  override get fault(): undefined {
    return undefined;
  }
}

const MAX_PLAYBACK_SECONDS = 25;

export function settingsOf({ scenario, step, view }: Omit<FilmData, 'frames' | 'values'>): Settings {
  return { ...readSettings({ getAttribute: () => null }), ...scenario, step, view };
}

/** The result can be played and searched, but not changed: it has no code to run. */
export function replayOf(data: FilmData): Run {
  const speed = Math.max(1, data.frames.length / MAX_PLAYBACK_SECONDS);
  const run = new Run({ ...settingsOf(data), speed }, () => []);
  run.film = new RecordedFilm(data);
  run.places = places(data.scenario.nodes);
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
  const frame = frames[round - 1];
  if (frame === undefined) return [];
  const warp = warpOf(frame);
  return frame.flights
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
  for (let round = Math.max(1, run.now.round); round >= 1 && round <= frames.length; round += direction) {
    const arrivals = arrivalsIn(frames, round, run.chosen);
    if (direction === -1) arrivals.reverse();
    const index = arrivals.findIndex(({ flight }) => flight === current);
    const isAhead = ({ position }: Arrival): boolean => (position - run.head.position) * direction > 0;
    const next = index === -1 ? arrivals.find(isAhead) : arrivals[index + 1];
    if (next !== undefined) return next;
  }
  return undefined;
}
