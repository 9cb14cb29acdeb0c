import { askInstructorShortcut } from './ask-instructor.ts';
import type { Shortcut } from './page.ts';
import { compareShortcut } from './pages/compare.ts';
import { counterexampleShortcut } from './pages/counterexample.ts';
import { finishShortcut } from './pages/end.ts';
import { experimentShortcut, repeatExperimentShortcut } from './pages/experiment.ts';
import { helpShortcut } from './pages/help.ts';
import { hintShortcut, notesShortcut } from './pages/hint.ts';
import { incidentsShortcut } from './pages/incidents.ts';
import { ownTestsShortcut } from './pages/own-tests.ts';
import { paperShortcut } from './pages/paper.ts';
import { guessShortcut } from './pages/question.ts';
import { scorecardShortcut } from './pages/scorecard.ts';
import { stepsShortcut } from './pages/steps.ts';
import { testsShortcut } from './pages/tests.ts';
import { timelineShortcut } from './picture.ts';
import { eventsShortcut } from './show-events.ts';
import type { WatchState } from './state.ts';
import * as actions from './step-actions.ts';

/** In menu order: a narrow window drops the last ones. If several for one key are available, the first one wins. */
const SHORTCUTS: readonly Shortcut[] = [
  experimentShortcut,
  finishShortcut,
  actions.next,
  paperShortcut,
  incidentsShortcut,
  scorecardShortcut,
  actions.cluster,
  notesShortcut,
  hintShortcut,
  eventsShortcut,
  askInstructorShortcut,
  actions.view,
  testsShortcut,
  timelineShortcut,
  ownTestsShortcut,
  counterexampleShortcut,
  guessShortcut,
  repeatExperimentShortcut,
  compareShortcut,
  stepsShortcut,
  actions.reset,
  actions.catchUp,
  actions.rerun,
  helpShortcut(shortcutsIn),
];

/** The shortcuts that work now, one per key. */
export function shortcutsIn(state: WatchState): Shortcut[] {
  const available = SHORTCUTS.filter((shortcut) => shortcut.isAvailable?.(state) ?? true);
  return available.filter((shortcut) => available.find(({ key }) => key === shortcut.key) === shortcut);
}
