import { resolve } from 'node:path';
import { huntInChild, type HuntOptions, type HuntResult } from '../hunt/run-in-child.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { fillOpenGaps } from '../../../src/runner/recording/fill-open-gaps.ts';
import { stepOf, type WatchState } from '../../../src/watch/session/state.ts';

/** Searches the current step for a counterexample, with the reference solution in its unwritten gaps. */
export function search(state: WatchState, states: number, options: HuntOptions): Promise<HuntResult> {
  const step = stepOf(state);
  const code = resolve(ROOT, state.code);
  return huntInChild({ step: step.number, code: fillOpenGaps(code, step)?.folder ?? code, states }, options);
}
