import type { Hint } from '../../course/content/hints.ts';
import { orderHints } from '../../course/source/shuffled-hints.ts';
import { gapAtHand, hintGap, stepOf, type LoopState } from './state.ts';

/** The hints that `h` reveals, in order. */
export function currentHints(state: LoopState): readonly Hint[] {
  const levels = stepOf(state).entry === 'replica';
  return orderHints(state.hints, state.shuffled ?? {}, hintGap(state), gapAtHand(state) === undefined, levels);
}
