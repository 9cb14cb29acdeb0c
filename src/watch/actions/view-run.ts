import { resolve } from 'node:path';
import { runOf } from '../../course/content/applications.ts';
import { WHOLE_NODE } from '../../course/content/course-steps.ts';
import { featuredScenario } from '../../course/content/step-runs.ts';
import { kindOf } from '../../course/content/step.ts';
import { argumentsOf } from '../../course/scenario/replay.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { Recording } from '../../recording/recording.ts';
import { filmWorthShowing } from '../../runner/recording/show-run.ts';
import { BUSY } from '../../terminal/progress.ts';
import type { RunToView, Session } from '../session/page.ts';
import {
  currentApplication,
  isPassing,
  isRewarded,
  phaseIn,
  replayOf,
  shownFailure,
  shownOwnFailure,
  stepOf,
  type WatchState,
} from '../session/state.ts';

/** Records a run and opens the viewer on it. If `choose` throws, the learner gets a notice. */
export function viewRun(
  session: Session,
  choose: () => RunToView | Promise<RunToView>,
  onClosed?: (recording: Recording) => void,
): void {
  session.request({
    wait: { name: 'Opening the viewer', text: 'Recording the run …', holdsKeys: true },
    async run(signal, report) {
      const wanted = await choose();
      signal.throwIfAborted();
      const run = await session.host.record(wanted.request, undefined, () => report(`Recording the run: ${BUSY} …`));
      return { wanted, run };
    },
    onDone({ wanted, run }) {
      const recording = filmWorthShowing(run);
      if (recording === undefined) return session.notify(run.fault?.sentence ?? 'There is nothing to view yet.');
      const closed = session.host.view(wanted, { ...run, film: titled(recording, wanted) });
      void closed.then(session.whileCurrent(() => onClosed?.(recording)));
    },
  });
}

/**
 * The run in which the failure on the screen happened. If that failure has none, it is the run below it, because a
 * later test's run would show a different mistake.
 */
export function runToView(state: WatchState): RunToView {
  const replay = shownOwnFailure(state)?.run?.replay ?? replayOf(shownFailure(state));
  if (replay !== undefined) return failingRun(replay, state);
  const request = standardRun(state);
  const shown = state.findings.simulation?.recording;
  if (shown?.condition === undefined) return { request, spot: {}, which: 'standard run' };
  return { request: { ...request, scenario: shown.scenario }, spot: {}, which: 'failing run' };
}

/** The run that a `play` command describes. */
export function failingRun(replay: string, state: WatchState): RunToView {
  return { ...runForArguments(argumentsOf(replay), state.code), which: 'failing run' };
}

/** Whether a run belongs below the test result. */
export function showsRun(state: WatchState): boolean {
  const step = stepOf(state);
  // These steps' failures bring their own picture.
  return kindOf(step).hasApplications || kindOf(step).hasLevels ? isRewarded(state) : true;
}

/** The run that watch mode plays after each save. */
export function standardRun(state: WatchState): RunRequest {
  const step = stepOf(state);
  const run = { step: step.number, code: resolve(ROOT, state.code), scenario: featuredScenario(step), trace: false };
  if (kindOf(step).hasApplications) {
    const design = phaseIn(state).kind === 'writing' ? 'obvious' : 'own';
    return runForArguments(runOf(currentApplication(state), design).split(' '), state.code).request;
  }
  if (phaseIn(state).kind === 'milestone') return runForArguments(WHOLE_NODE.run.split(' '), state.code).request;
  return isPassing(state) ? run : { ...run, isUnfinished: true };
}

function titled(recording: Recording, { which, title }: RunToView): Recording {
  return { ...recording, title: title || `${recording.title}, ${which}` };
}
