/** Enter, which does the one next thing. */
import type { Step } from '../../course/content/step.ts';
import type { Action, Flow } from '../../learner/model/flow.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';
import { applicationOpening } from '../pages/replicas.ts';
import { placeOf } from '../screen/header.ts';
import type { Page, Session, Shortcut } from '../session/page.ts';
import { actionsIn, awaitedIn, canRetryWithMoreTime, isRewarded, type WatchState } from '../session/state.ts';
import { noteGoingOn } from '../../learner/model/settings.ts';

export const next: Shortcut = {
  keys: ['return'],
  help: 'do the next thing',
  label(state) {
    if (canRetryWithMoreTime(state)) return 'retry with more time';
    const awaited = awaitedIn(state);
    return awaited === undefined ? nextAction(state)?.name : `go to step ${awaited.number}`;
  },
  isHighlighted: true,
  run: (session) => session.afterPass(() => goOn(session)),
};

/** Plain mode prints the takeaway with the run, so it has no run to skip. */
function nextAction(state: WatchState, isPlain = false): Action | undefined {
  const { skip, onward } = actionsIn(state) ?? {};
  return isPlain ? onward : (skip ?? onward);
}

function goOn(session: Session): void {
  const { state, host } = session;
  const awaited = awaitedIn(state);
  const action = nextAction(state, host.plain);
  if (canRetryWithMoreTime(state)) {
    session.dispatch({ type: 'patient' });
    host.runTests();
  } else if (awaited !== undefined) {
    host.goTo(awaited);
  } else if (action !== undefined) {
    follow(session, action.to);
  } else if (isRewarded(state)) {
    const keys = host.plain ? '- and +' : 'up and down';
    session.notify(`Use ${keys} to find the value that meets the goals, or ${inMenu(ENTRIES.bypass)}.`);
  } else {
    session.notify(`Next, edit ${placeOf(state)} and save it. Press h for a hint.`);
  }
}

export function follow(session: Session, to: Flow | Step): void {
  if (!('page' in to)) return session.host.goTo(to);
  // A page that is open over the flow would hide where it leads.
  if (session.page?.isInFlow !== true) session.show(undefined);
  session.dispatch({ type: 'activity', change: noteGoingOn(session.state.activity, session.state.flow, to) });
  session.dispatch({ type: 'flow', flow: to });
  // Only the next part of a step starts with a first run again.
  if (!to.isFirstRun) return;
  const setHome = (page: Page | undefined): void => session.setHome(page);
  setHome(to.introduced && applicationOpening(to.introduced, session, session.state, setHome));
}
