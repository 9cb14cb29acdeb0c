/** The takeaway that follows the run of passing code, and what the learner can do next. */
import { indexOfStep } from '../../course/content/course-steps.ts';
import { kindOf } from '../../course/content/step.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { toggle } from '../../playback/player.ts';
import { pendingExperiment, withPage } from '../../learner/model/flow.ts';
import { takeawayFor } from '../../learner/model/takeaway.ts';
import { drawTakeaway } from '../screen/takeaway.ts';
import { pageKey, type Entry, type Shortcut } from '../session/page.ts';
import {
  actionsIn,
  currentApplication,
  isPassing,
  isRewarded,
  phaseIn,
  stepOf,
  type WatchState,
} from '../session/state.ts';
import { menuLines, pressEnter } from '../shared/draw-blocks.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';
import { follow } from '../actions/next.ts';
import { dueGuessEntries } from './question.ts';

/** A low window shows no picture beside the takeaway, so the usual playback key is missing there. */
export const replayFromTakeaway: Shortcut = {
  ...pageKey(['space'], 'replay', (session) => {
    session.dispatch({ type: 'flow', flow: withPage(session.state.flow, 'run') });
    session.dispatch({ type: 'played', run: 'standard', player: toggle(session.state.findings.players!.standard!) });
  }),
  isAvailable: ({ flow, findings }) => flow.page === 'takeaway' && findings.players?.standard !== undefined,
};

export const takeawayEntry: Entry = {
  name: ENTRIES.takeaway,
  isAvailable: (state) => isRewarded(state) && state.flow.page === 'run' && pendingExperiment(state.flow) === undefined,
  run: (session) => follow(session, withPage(session.state.flow, 'takeaway')),
};

/** `replacesRun` says that the run's ending is not on the screen, so the takeaway repeats what it measured. */
export function takeawayLines(state: WatchState, columns: number, replacesRun = false): Line[] {
  const step = stepOf(state);
  const { hasApplications } = kindOf(step);
  const takeaway = takeawayFor({
    phase: phaseIn(state).kind,
    flow: state.flow,
    ofLesson: state.lesson.takeaways?.[indexOfStep(step.number)],
    application: hasApplications ? currentApplication(state) : undefined,
    recording: hasApplications || replacesRun ? state.findings.simulation?.recording : undefined,
  });
  return drawTakeaway(takeaway, columns);
}

/** What Enter does, and then what else the step has to offer. */
export function actionLines(state: WatchState): Line[] {
  const { detour, onward } = actionsIn(state)!;
  const step = stepOf(state);
  const isDone = isPassing(state);
  const next = [isDone && 'This step is done.', onward && pressEnter(onward.label)].filter(Boolean).join(' ');
  const isOffered = isDone && state.lesson.lacksReward !== true;
  const reward = isOffered && step.reward !== undefined && step.reward !== 'incidents' && ENTRIES[step.reward];
  const entries = [detour?.label, reward, ...dueGuessEntries(state), kindOf(step).hasApplications && ENTRIES.byHand];
  return [
    line(`  ${next}`, 'good'),
    ...menuLines(
      entries.filter((entry) => typeof entry === 'string'),
      '  ',
    ),
  ];
}
