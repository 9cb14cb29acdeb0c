/** The takeaway that follows the run of passing code, and what the learner can do next. */
import { kindOf } from '../../course/content/steps.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { toggle } from '../../playback/player.ts';
import { withPage } from '../../learner/model/flow.ts';
import { takeawayFor } from '../../learner/model/takeaway.ts';
import { drawTakeaway } from '../screen/takeaway.ts';
import { pageKey, type Shortcut } from '../session/page.ts';
import { actionsIn, currentApplication, isPassing, phaseIn, stepOf, type WatchState } from '../session/state.ts';
import { detourKey } from '../actions/next.ts';
import { pressTo } from '../shared/draw-blocks.ts';

/** A low window shows no picture beside the takeaway, so the usual playback key is missing there. */
export const replayFromTakeaway: Shortcut = {
  ...pageKey(['space'], 'replay', (session) => {
    session.dispatch({ type: 'flow', flow: withPage(session.state.flow, 'run') });
    session.dispatch({ type: 'played', run: 'standard', player: toggle(session.state.findings.players!.standard!) });
  }),
  isAvailable: ({ flow, findings }) => flow.page === 'takeaway' && findings.players?.standard !== undefined,
};

/** `replacesRun` says that the run's ending is not on the screen, so the takeaway repeats what it measured. */
export function takeawayLines(state: WatchState, columns: number, replacesRun = false): Line[] {
  const step = stepOf(state);
  const { hasApplications } = kindOf(step);
  const takeaway = takeawayFor({
    phase: phaseIn(state).kind,
    flow: state.flow,
    ofLesson: state.lesson.takeaways?.[step.number - 1],
    application: hasApplications ? currentApplication(state) : undefined,
    recording: hasApplications || replacesRun ? state.findings.simulation?.recording : undefined,
  });
  return drawTakeaway(takeaway, columns);
}

/** A sentence for each action, the recommended one first. */
export function actionLines(state: WatchState): Line[] {
  const { detour, onward } = actionsIn(state)!;
  const step = stepOf(state);
  const sentences = [
    isPassing(state) ? 'This step is done.' : undefined,
    onward && pressTo('n', onward.label),
    step.reward === 'cluster' ? pressTo('g', 'run your cluster') : undefined,
    kindOf(step).hasApplications && !isPassing(state) ? pressTo('y', 'try it by hand') : undefined,
  ];
  const texts = [sentences.filter(Boolean).join(' ')];
  if (detour !== undefined)
    texts.splice(detour.isRecommended === true ? 0 : 1, 0, pressTo(detourKey(state)!, detour.label));
  return texts.map((text) => line(`  ${text}`, 'good'));
}
