import { resolve } from 'node:path';
import type { Recording } from '../../recording/recording.ts';
import { runForArguments, type RunRequest } from '../../course/scenario/wanted-run.ts';
import { argumentsOf, type Spot } from '../../course/scenario/replay.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { standardScenario } from '../../course/content/steps.ts';
import { replayOf, shownFailure, stepOf, type LoopState } from './state.ts';

/** A run to open in the viewer. */
export interface RunToView {
  readonly request: RunRequest;
  readonly spot: Spot;
  /** Which one it is, for the title. */
  readonly which: 'failing run' | 'standard run' | 'incident' | 'remedy' | 'reference solution';
}

/**
 * What v opens: the run in which the failure on the screen happened, where it broke. A failure that
 * was not found in a run has none, and a later test's run would show another mistake than the one the
 * learner is at: then it is the standard run of the step.
 */
export function runToView(state: LoopState): RunToView {
  const replay = replayOf(shownFailure(state));
  if (replay !== undefined) return { ...runForArguments(argumentsOf(replay), state.code), which: 'failing run' };
  const step = stepOf(state);
  return { request: { step: step.number, code: resolve(ROOT, state.code), scenario: standardScenario(step), trace: false }, spot: {}, which: 'standard run' };
}

/** The film under a title that says which run it is. */
export function titled(film: Recording, { which }: RunToView): Recording {
  return { ...film, title: `${film.title}, ${which}` };
}
