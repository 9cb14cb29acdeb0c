/** The keys for the actions that follow a pass. */
import { repeatExperiment, withPage, type Flow } from '../../learner/model/flow.ts';
import { applicationOpening } from '../pages/replicas.ts';
import { pageKey, type Page, type Session, type Shortcut } from '../session/page.ts';
import { actionsIn, isPassing, isRewarded, type WatchState } from '../session/state.ts';
import { NOT_PASSING } from './step-actions.ts';

export const next: Shortcut = {
  keys: ['n'],
  help: 'go on, once the step passes',
  label: (state) => actionsIn(state)?.onward?.name,
  needsPass: true,
  run(session) {
    const { state, host } = session;
    const to = actionsIn(state)?.onward?.to;
    if (to === undefined) return session.notify(NOT_PASSING);
    if (skipsRun(session)) return;
    if ('page' in to) moveTo(session, to);
    else host.goTo(to);
  },
};

export const detourShortcut: Shortcut = {
  keys: ['b'],
  help: 'break it, or decide a setting',
  isAvailable: (state) => detourKey(state) === 'b',
  label: (state) => actionsIn(state)!.detour!.name,
  isHighlighted: true,
  needsPass: true,
  run(session) {
    if (!skipsRun(session)) moveTo(session, actionsIn(session.state)!.detour!.to);
  },
};

/** A harder level of step 09 has its number as its key, so that `b` always opens an experiment. */
export const levelShortcuts: readonly Shortcut[] = [4, 5].map(String).map((key) => ({
  ...detourShortcut,
  keys: [key],
  help: `try level ${key} of step 09`,
  isAvailable: (state) => detourKey(state) === key,
}));

export function detourKey(state: WatchState): string | undefined {
  const detour = actionsIn(state)?.detour;
  return detour && String(detour.level ?? 'b');
}

export const repeatShortcut: Shortcut = {
  ...detourShortcut,
  isAvailable: (state) => isPassing(state) && state.flow.experiments.length > 0 && !detourShortcut.isAvailable!(state),
  label: undefined,
  isHighlighted: false,
  run: (session) => moveTo(session, repeatExperiment(session.state.flow)!),
};

export const leaveRun: Shortcut = {
  ...pageKey(['return'], undefined, (session) =>
    moveTo(session, actionsIn(session.state)!.skip?.to ?? withPage(session.state.flow, 'takeaway')),
  ),
  isAvailable: (state) => isRewarded(state) && state.flow.page === 'run',
  label: (state) => actionsIn(state)!.skip?.name ?? 'takeaway',
};

/**
 * During the first run, a key that leads on stops at the next page. Plain mode has printed the takeaway, and a learner
 * who has written nothing in this visit is only passing through.
 */
function skipsRun(session: Session): boolean {
  const { state, host } = session;
  const skip = actionsIn(state)?.skip;
  if (skip === undefined || host.plain || state.hasEdited !== true) return false;
  session.show(undefined);
  moveTo(session, skip.to);
  return true;
}

function moveTo(session: Session, flow: Flow): void {
  session.dispatch({ type: 'flow', flow });
  // Only the next part of a step starts with a first run again.
  if (!flow.isFirstRun) return;
  const setHome = (page: Page | undefined): void => session.setHome(page);
  setHome(flow.introduced && applicationOpening(flow.introduced, session, session.state, setHome));
}
