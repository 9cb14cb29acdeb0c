/** A beat is what one press of a clicker does to a simulation: an optional change, then play up to a round. */
import { percent } from '../../../../src/platform/text/brief.ts';
import type { Run, Settings, Stop } from '../../../canvas/runs.ts';

type Change =
  | { readonly type: 'fanout' | 'k' | 'loss' | 'nodes'; readonly value: number }
  | { readonly type: 'kill'; readonly nodes: readonly number[] }
  | { readonly type: 'heal' };

export interface Beat extends Stop {
  readonly change?: Change;
}

const CHANGE = /^(?:(fanout|k|loss|nodes)=(\d+(?:\.\d+)?)|kill=(\d+(?:,\d+)*)|heal) to (\d+): (.+)$/s;

/** The stops, followed by `changes="fanout=3 to 6: Caption | heal to 20: Caption"`. Without stops, the whole run. */
export function beatsOf({ stops, rounds, nodes }: Settings, changes: string | null): Beat[] {
  const scripted = (changes?.split('|') ?? []).map((text) => parseChange(text.trim(), nodes));
  return [...(stops.length > 0 ? stops : [{ round: rounds, words: '' }]), ...scripted];
}

function parseChange(text: string, nodeCount: number): Beat {
  const [, knob, value, killed, round, words] = CHANGE.exec(text) ?? [];
  const problem = (expected: string): Error => new Error(`<gossip-sim changes="${text}">: expected ${expected}`);
  if (words === undefined) throw problem('fanout=N, k=N, loss=P, nodes=N, kill=NODE or heal, then "to ROUND: caption"');
  const stop = { round: Number(round), words };
  if (knob === 'fanout' || knob === 'k' || knob === 'loss' || knob === 'nodes') {
    return { ...stop, change: { type: knob, value: Number(value) } };
  }
  if (killed === undefined) return { ...stop, change: { type: 'heal' } };
  const nodes = killed.split(',').map(Number);
  if (nodes.some((node) => node >= nodeCount)) throw problem(`nodes from 0 to ${nodeCount - 1}`);
  return { ...stop, change: { type: 'kill', nodes } };
}

/**
 * Puts the run where beat `index` starts. A caption describes one exact run, so after a scripted change this replays
 * the script from the beginning, and drops the speaker's own changes.
 */
export function cueBeat(run: Run, beats: readonly Beat[], index: number): void {
  const played = beats.slice(0, index + 1);
  if (played.every(({ change }) => change === undefined)) {
    if (run.isImprovised) return;
    const start = beats[index - 1]?.round ?? 0;
    const { position } = run.head;
    if (position < start || position >= Math.min(beats[index]!.round, run.end)) run.seek(start);
    return;
  }
  restoreScript(run);
  for (const [at, { change, round, words }] of played.entries()) {
    if (change !== undefined && !apply(run, change)) return;
    if (at < index) run.seek(round);
    else run.stops = [{ round, words: run.usual ? words : '' }];
  }
}

/** Puts the run where beat `index` ends. An index of −1 is the start of the slide. */
export function showBeat(run: Run, beats: readonly Beat[], index: number): void {
  if (beats[index]?.change !== undefined) cueBeat(run, beats, index);
  else if (beats.some(({ change }) => change !== undefined)) restoreScript(run);
  run.seek(beats[index]?.round ?? 0);
}

/** The round at which a beat ends. A run that was changed by hand ends at its own result, or after that, at its end. */
export function endOfBeat(run: Run, beat: Beat): number {
  if (!run.isImprovised) return beat.round;
  run.source?.record();
  return run.result !== undefined && run.result.round >= run.head.position ? run.result.round : run.end;
}

/** For example, `heal the partition, and play to round 15`. */
export function describeBeat({ change, round }: Beat): string {
  const play = `play to round ${round}`;
  if (change === undefined) return play;
  if (change.type === 'heal') return `heal the partition, and ${play}`;
  if (change.type === 'kill') return `crash node ${change.nodes.join(' and ')}, and ${play}`;
  return `restart with ${change.type} ${change.type === 'loss' ? percent(change.value) : change.value}, and ${play}`;
}

function restoreScript(run: Run): void {
  run.reset();
  run.restart();
}

/** Returns false if the run refuses a setting, in which case it says why. */
function apply(run: Run, change: Change): boolean {
  if (change.type === 'kill') {
    for (const node of change.nodes) run.kill(node);
  } else if (change.type === 'heal') {
    if (run.isCut(run.now.round + 1)) run.cut();
  } else {
    if (!run.turn(change.type, change.value)) return false;
    run.restart();
  }
  run.said = '';
  return true;
}
