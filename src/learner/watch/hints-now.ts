import type { Hint } from '../../course/content/hints.ts';
import { lastHint } from '../../course/source/shuffled-hints.ts';
import { gapAtHand, type LoopState } from './state.ts';

/** The hints for the gap that the learner is at, and as the last one its lines, out of order. */
export function hintsNow(state: LoopState): readonly Hint[] {
  const { hints, shuffled = {} } = state;
  const at = gapAtHand(state);
  const about = (gap: string): boolean => hints.some(({ title }) => title.startsWith(`${gap}: `));
  const ofGap = hints.filter(({ title }) => at === undefined || !about(at) || title.startsWith(`${at}: `));
  return [...ofGap, ...lastHint(at ?? Object.keys(shuffled).at(-1), shuffled)];
}
