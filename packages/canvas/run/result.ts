/** What a run has shown, for runs that no slide has a caption for. */
import { percent } from '../../../src/platform/text/brief.ts';
import { isDown, latestHolders, liveNodes, opinionOf } from '../../../src/recording/reading.ts';
import type { Frame, Recording } from '../../../src/recording/recording.ts';
import { VIEWS } from '../../../src/recording/views/views.ts';
import { knobRow } from '../../../src/sim/knobs.ts';
import { lastScripted } from '../../../src/sim/scenario.ts';
import type { Stop, Turnable } from './settings.ts';

/** A result, and the settings that led to it. */
export interface Outcome {
  readonly settings: Turnable;
  readonly words: string;
}

/** The first recorded round that answers the view's question, or else the last round of a run that has ended. */
export function resultOf(recording: Recording): Stop | undefined {
  const { scenario, frames, ending, fault } = recording;
  if (fault !== undefined || frames.length === 1) return undefined;
  const lastEvent = lastScripted(scenario, (each) => (each.type === 'link' && each.until) || each.at);
  for (const frame of frames.slice(Math.max(1, lastEvent))) {
    const answer = answerIn(recording, frame);
    if (answer !== undefined) return stopAt(frame, answer);
  }
  const last = frames.at(-1)!;
  return ending === undefined ? undefined : stopAt(last, progressIn(recording, last));
}

function stopAt({ round }: Frame, words: string): Stop {
  return { round, words: `${words} after ${round} ${round === 1 ? 'round' : 'rounds'}` };
}

function answerIn(recording: Recording, frame: Frame): string | undefined {
  const live = liveNodes(recording, frame);
  if (live === 0) return 'no live nodes';
  if (recording.view === 'beliefs') {
    const crashed = recording.subjects.filter((node) => isDown(frame, node));
    if (crashed.length === 0 || crashed.some((node) => opinionOf(recording, frame, node).dead < live)) return undefined;
    return `all ${live} live nodes know of ${crashed.length === 1 ? 'the crash' : 'every crash'}`;
  }
  if (!followsUpdate(recording, frame)) return undefined;
  const reached = latestHolders(frame);
  if (reached === live) return `all ${live} ${frame.crashed > 0 ? 'live nodes' : 'nodes'}`;
  // A sync can still spread an update that has cooled everywhere.
  if (frame.spreading > 0 || recording.features.includes('sync')) return undefined;
  return `died out at ${reached} of ${live}`;
}

function progressIn(recording: Recording, frame: Frame): string {
  if (followsUpdate(recording, frame)) return `only ${latestHolders(frame)} of ${liveNodes(recording, frame)}`;
  return VIEWS[recording.view].counts(recording, frame).slice(0, 2).join(', ');
}

function followsUpdate({ view }: Recording, { latest }: Frame): boolean {
  return (view === 'rumor' || view === 'values') && latest !== -1;
}

/** For example, `Fanout 6: all 100 nodes after 4 rounds.` It names the settings that differ from `other`. */
export function describeOutcome({ settings, words }: Outcome, other: Turnable): string {
  const changes = (Object.keys(settings) as (keyof Turnable)[])
    .filter((name) => name !== 'speed' && JSON.stringify(settings[name]) !== JSON.stringify(other[name]))
    .map((name) => describeSetting(settings, name));
  const sentence = changes.length === 0 ? `${words}.` : `${changes.join(', ')}: ${words}.`;
  return sentence.replace(/^[a-z](?=[a-z])/, (letter) => letter.toUpperCase());
}

function describeSetting(settings: Turnable, name: keyof Turnable): string {
  if (name === 'loss' || name === 'duplicate') return `${name} ${percent(settings[name])}`;
  if (name === 'nodes') return `with ${settings.nodes} nodes`;
  if (name === 'step') return `step ${String(settings.step).padStart(2, '0')}`;
  if (name === 'writeRate') return `write rate ${knobRow(name).kind.write(settings[name])}`;
  return `${name === 'k' ? 'k =' : name} ${String(settings[name])}`;
}
