/** Everything in watch mode that has no key of its own. */
import { experimentActions } from '../../learner/model/flow.ts';
import { byHandEntry } from '../pages/by-hand.ts';
import { compareEntry } from '../pages/compare.ts';
import { ownTestsEntry } from '../pages/own-tests.ts';
import { questionEntries } from '../pages/question.ts';
import { testsEntry } from '../pages/tests.ts';
import { walkthroughEntry } from '../pages/walkthrough.ts';
import { pictureEntries } from '../screen/picture.ts';
import type { Entry, MenuPlace, Page, Session } from '../session/page.ts';
import { actionsIn, isPassing, type WatchState } from '../session/state.ts';
import { choose } from './choose.ts';
import { follow } from './next.ts';
import { catchUp, cluster, rerun, reset } from './step-actions.ts';
import { takeawayEntry } from '../pages/takeaway.ts';

/** `last` follows the others. */
export function showMenu(session: Session, page: Page, last: Entry): void {
  const usual = page.isExclusive === true ? [] : [...usualEntries(session), last];
  const applies = (entry: Entry): boolean => entry.isAvailable?.(session.state) ?? true;
  const choices = [...(page.entries ?? []), ...usual].filter(applies).map((entry, index) => ({
    code: String(index + 1),
    text: entry.name,
    // A test result may have arrived while the menu was open.
    run: () => (applies(entry) ? entry.run(session) : session.notify(`"${entry.name}" no longer applies.`)),
  }));
  if (choices.length === 0) session.notify('This page has no menu. Press q to go back.');
  else choose(session, { title: 'Menu', key: '?', choices, selected: 0 });
}

/** Those that replace code come late, far from the first selection. */
function usualEntries(session: Session): Entry[] {
  const added = session.host.extensions.map((extension) => extension.entries?.(session));
  const addedAt = (place: MenuPlace): Entry[] => added.flatMap((entries) => entries?.[place] ?? []);
  return [
    ...addedAt('first'),
    cluster,
    ...flowEntries(session.state),
    takeawayEntry,
    ...addedAt('rewards'),
    byHandEntry,
    walkthroughEntry,
    ...questionEntries,
    testsEntry,
    ownTestsEntry,
    ...addedAt('checks'),
    compareEntry,
    ...(session.host.plain ? [] : pictureEntries(session.page?.isInFlow === true ? 'experiment' : 'standard')),
    ...addedAt('last'),
    rerun,
    catchUp,
    reset,
  ];
}

function flowEntries(state: WatchState): Entry[] {
  const { detour, bypass } = actionsIn(state) ?? {};
  const { page, experiment } = state.flow;
  const isOpen = page === 'decision' || page === 'prediction';
  const experiments = experimentActions(state.flow).filter(({ to }) => !isOpen || to.experiment !== experiment);
  const actions = isPassing(state) ? [...experiments, bypass] : [detour];
  return actions
    .filter((action) => action !== undefined)
    .map(({ label, to }) => ({
      name: label,
      isAvailable: (now) => actionsIn(now) !== undefined,
      run: (session) => session.afterPass(() => follow(session, to)),
    }));
}
