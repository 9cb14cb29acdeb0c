/** The keys and menu entries that act on the step instead of opening a page. */
import { COURSE_STEPS, prerequisitesOf } from '../../course/content/course-steps.ts';
import { fileOf, type Step } from '../../course/content/step.ts';
import type { FileReport } from '../files/file-changes.ts';
import type { Entry, Prompt, Session, Shortcut } from '../session/page.ts';
import { harmBelowFailure, isPassing, replayOf, shownFailure, stepOf } from '../session/state.ts';
import { runToView, viewRun } from './view-run.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';
import { describeNumbers } from '../../course/content/pick-step.ts';

export const NOT_PASSING = 'Your last save does not pass the tests.';
const UNCHANGED = 'Nothing was changed.';

export const view: Shortcut = {
  keys: ['v'],
  help: 'open the run in the viewer',
  plainHelp: 'print the failing run, or the standard run, round by round',
  label(state) {
    const hasFailingRun = replayOf(shownFailure(state)) !== undefined || harmBelowFailure(state) !== undefined;
    return hasFailingRun ? 'view' : undefined;
  },
  run: (session) => viewRun(session, () => runToView(session.state)),
};

export const cluster: Entry = {
  name: ENTRIES.cluster,
  isAvailable: (state) => stepOf(state).reward === 'cluster' && isPassing(state),
  run: (session) => session.afterPass(() => session.host.runCluster()),
};

export const rerun: Entry = {
  name: ENTRIES.rerun,
  run(session) {
    session.show(undefined);
    session.host.runTests();
  },
};

export const reset: Entry = {
  name: ENTRIES.reset,
  run(session) {
    const step = stepOf(session.state);
    const basis = session.host.readBasis(step);
    confirm(session, {
      name: `The reset of step ${step.number}`,
      question: `Reset ${fileOf(step)} to the starter? Your file will be backed up.`,
      declined: UNCHANGED,
      onYes: () => showReport(session, session.host.reset(step, basis), step),
    });
  },
};

export const catchUp: Entry = {
  name: ENTRIES.catchUp,
  isAvailable: () => COURSE_STEPS.length > 1,
  run(session) {
    const name = 'The catch-up';
    const onStep = (step: Step | undefined): void => {
      if (step === undefined || prerequisitesOf(step).length === 0) return session.notify(UNCHANGED);
      session.request({
        wait: { name, text: 'Checking which of your steps pass …' },
        run: (signal) => session.host.catchUp(step, signal),
        onDone: (report) => showReport(session, report, step),
      });
    };
    session.ask({
      name,
      text:
        `Catch up to which step (${describeNumbers(COURSE_STEPS.slice(1))})? Earlier steps that fail ` +
        'will be backed up and replaced with the solutions. Any other key cancels.',
      onKey(key) {
        if (!readStepNumber(session, key, onStep)) onStep(undefined);
        return true;
      },
    });
  },
};

export function offerUpdate(session: Session): void {
  const name = 'The update';
  const advice = 'You can run node rumor update later.';
  confirm(session, {
    name,
    advice,
    question:
      'Newer starter code is available for the earlier steps. Update them now? ' +
      'Your code in the gaps is kept, and your files will be backed up.',
    declined: `${UNCHANGED} ${advice}`,
    onYes: () =>
      session.request({
        wait: { name, advice, text: 'Testing your steps with the new code …' },
        run: (signal) => session.host.updateStarters(signal),
        onDone: (report) => showReport(session, report, stepOf(session.state)),
      }),
  });
}

function showReport(session: Session, { hasSucceeded, notice }: FileReport, step: Step): void {
  if (hasSucceeded) session.host.goTo(step, { opensEditor: false });
  session.notify(notice);
}

export interface Confirmation extends Pick<Prompt, 'name' | 'advice'> {
  readonly question: string;
  /** The notice after any key but y. */
  readonly declined: string;
  readonly onYes: () => void;
}

export function confirm(session: Session, { name, advice, question, declined, onYes }: Confirmation): void {
  session.ask({
    text: `${question} [y/N]`,
    name,
    advice,
    onKey(key) {
      if (key === 'y') onYes();
      else session.notify(declined);
      return true;
    },
  });
}

/**
 * Reads a step number that starts with `digit`, asking for a second digit if it could have one. Returns false if no
 * number starts that way. `onStep` gets undefined if the second key makes no step number.
 */
function readStepNumber(session: Session, digit: string, onStep: (step: Step | undefined) => void): boolean {
  const matches = COURSE_STEPS.filter(({ number }) => String(number)[0] === digit);
  if (matches.length === 0) return false;
  if (matches.length === 1) {
    onStep(matches[0]);
    return true;
  }
  session.ask({
    name: 'Choosing a step',
    text: `Type the second digit. Any other key cancels.`,
    acceptsTypeAhead: true,
    onKey(key) {
      onStep(matches.find(({ number }) => String(number) === digit + key));
      return true;
    },
  });
  return true;
}
