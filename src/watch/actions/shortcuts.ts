import { askInstructorShortcut } from '../room/ask-instructor.ts';
import { hideNewsShortcut, voteShortcut } from '../room/banner.ts';
import { joinClassShortcut } from '../room/join-class.ts';
import type { Page, Shortcut } from '../session/page.ts';
import { applicationsShortcut, byHandShortcut } from '../pages/by-hand.ts';
import { compareShortcut } from '../pages/compare.ts';
import { counterexampleShortcut } from '../pages/counterexample.ts';
import { helpShortcut } from '../pages/help.ts';
import { hintShortcut, notesShortcut } from '../pages/hint.ts';
import { incidentsShortcut } from '../pages/incidents.ts';
import { ownTestsShortcut } from '../pages/own-tests.ts';
import { paperShortcut } from '../pages/paper.ts';
import { guessShortcut } from '../pages/question.ts';
import { scorecardShortcut } from '../pages/scorecard.ts';
import { stepsShortcut } from '../pages/steps.ts';
import { testsShortcut } from '../pages/tests.ts';
import { playbackShortcuts, timelineShortcut } from '../screen/picture.ts';
import { detourShortcut, next, repeatShortcut, levelShortcuts } from './next.ts';
import { eventsShortcut } from './show-events.ts';
import type { WatchState } from '../session/state.ts';
import * as actions from './step-actions.ts';
import { available, keysOf } from '../../terminal/bindings.ts';
import type { Layout } from '../screen/layout.ts';
import { walkthroughShortcut } from '../pages/walkthrough.ts';

/** What to do after a pass comes before the playback keys in the menu, and so does help with a failure. */
const FIRST: readonly Shortcut[] = [
  detourShortcut,
  next,
  applicationsShortcut,
  paperShortcut,
  incidentsShortcut,
  scorecardShortcut,
  actions.cluster,
  actions.rerun,
  hintShortcut,
  eventsShortcut,
  byHandShortcut,
  askInstructorShortcut,
  voteShortcut,
  walkthroughShortcut,
];

const REST: readonly Shortcut[] = [
  guessShortcut,
  notesShortcut,
  actions.view,
  testsShortcut,
  timelineShortcut,
  ownTestsShortcut,
  counterexampleShortcut,
  repeatShortcut,
  ...levelShortcuts,
  compareShortcut,
  stepsShortcut,
  actions.reset,
  actions.catchUp,
  joinClassShortcut,
];

const close: Shortcut = {
  keys: ['escape'],
  aliases: ['return'],
  help: 'close the page',
  run: (session) => session.show(undefined),
};

const quit: Shortcut = {
  keys: ['q'],
  help: 'go back or quit',
  run(session) {
    // A page that was only printed cannot be closed.
    if (session.page === undefined || session.host.plain) session.host.quit();
    else session.show(undefined);
  },
};

type Screen = Omit<Layout, 'linesBelow'>;

/** Stands for any screen with a picture, in the help and the manual. */
const ANY_SCREEN: Screen = { lines: [], position: 0, lastPosition: 0, nextPosition: 0, run: 'standard' };

const help = helpShortcut((state, isPlain) => available(shortcutsOn(isPlain ? undefined : ANY_SCREEN), state));

export const WATCH_KEYS: readonly Shortcut[] = shortcutsOn(ANY_SCREEN);

/** In menu order: a narrow window drops the last ones. Plain mode has no screen. */
export function shortcutsOn(screen: Screen | undefined): Shortcut[] {
  if (screen === undefined) return [...FIRST, ...REST.filter((each) => each !== timelineShortcut), help, close, quit];
  const playback = screen.run === undefined ? [] : playbackShortcuts(screen.run);
  return [...FIRST, ...playback, ...REST, scrollShortcut(screen), help, close, quit];
}

/** The keys that work on a page now, its own first. Both the dispatch and the menu use this list. */
export function bindingsOn(page: Page, state: WatchState, screen: Screen | undefined): Shortcut[] {
  const own = available([...(screen === undefined ? [] : [hideNewsShortcut]), ...(page.bindings ?? [])], state);
  // A page that uses the arrow keys can still be scrolled with the others.
  const taken = own.flatMap(keysOf).filter((key) => key !== 'up' && key !== 'down');
  const scroll = screen === undefined ? [] : [scrollShortcut(screen)];
  const usual = page.isExclusive === true ? [askInstructorShortcut, voteShortcut, ...scroll] : shortcutsOn(screen);
  return [...own, ...available(usual, state).filter(({ keys }) => !keys.some((key) => taken.includes(key)))];
}

/** Space scrolls too, unless there is a run to pause. */
function scrollShortcut({ position, nextPosition, lastPosition, lines, run }: Screen): Shortcut {
  const targets: Readonly<Record<string, number>> = {
    up: position - 1,
    down: position + 1,
    pageup: position - lines.length,
    pagedown: nextPosition,
    home: 0,
    end: lastPosition,
    ...(run === undefined && { space: nextPosition }),
  };
  return {
    keys: ['up', 'down'],
    aliases: Object.keys(targets).slice(2),
    help: 'scroll',
    keepsNotice: true,
    run: (session, key) => session.scrollTo(Math.max(0, Math.min(targets[key]!, lastPosition))),
  };
}
