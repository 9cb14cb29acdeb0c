/** The shortcuts that act on the step instead of opening a page. */
import { ALL_STEPS, fileOf, nextStep, type Step } from '../../../course/content/steps.ts';
import type { Session, Shortcut } from '../session/page.ts';
import { isLastStep, isPassing, isUntouched, shownOwnFailure, stepOf } from '../session/state.ts';
import { failingRun, runToView } from './view-run.ts';

export const NOT_PASSING = 'This step is not passing yet. Press c to catch up or l to jump to a step.';
const UNCHANGED = 'Nothing was changed.';

export const next: Shortcut = {
  keys: ['n'],
  help: 'open the next step',
  isAvailable: (state) => !(isLastStep(state) && isPassing(state)),
  label: (state) => (isPassing(state) ? 'next step' : undefined),
  run(session) {
    const step = isPassing(session.state) ? nextStep(stepOf(session.state)) : undefined;
    if (step === undefined) session.notify(NOT_PASSING);
    else session.host.goTo(step);
  },
};

export const view: Shortcut = {
  keys: ['v'],
  help: 'open the run in the viewer',
  plainHelp: 'print the failing run, or the standard run, round by round',
  label: () => 'view',
  run({ state, host }) {
    // A learner's test may exceed the viewer's limits, so its run is chosen where the host reports a refusal.
    const replay = shownOwnFailure(state)?.run?.replay;
    if (replay !== undefined) return void host.view(() => failingRun(replay, state), 'failing run');
    const run = runToView(state);
    void host.view(() => run, run.which);
  },
};

export const cluster: Shortcut = {
  keys: ['g'],
  help: 'run a real cluster',
  isAvailable: (state) => stepOf(state).reward === 'cluster' && isPassing(state),
  label: () => 'run your cluster',
  isHighlighted: true,
  run: ({ host }) => host.runCluster(),
};

export const rerun: Shortcut = {
  keys: ['r'],
  help: 'rerun the tests',
  label: () => 'rerun',
  run(session) {
    session.show(undefined);
    session.host.runTests();
  },
};

export const reset: Shortcut = {
  keys: ['x'],
  help: 'reset to the starter',
  label: (state) => (isUntouched(state) ? undefined : 'reset'),
  run(session) {
    const question = `Reset ${fileOf(stepOf(session.state))} to the starter? Your file will be backed up.`;
    confirm(session, { question, declined: UNCHANGED, onYes: () => session.host.reset() });
  },
};

export const catchUp: Shortcut = {
  keys: ['c'],
  help: 'catch up using solutions',
  label: () => 'catch up',
  run(session) {
    const onStep = (step: Step | undefined): void => {
      if (step === undefined || step === ALL_STEPS[0]) session.notify(UNCHANGED);
      else session.host.catchUp(step);
    };
    session.ask({
      text:
        `Catch up to which step (2 to ${ALL_STEPS.length})? Earlier steps that fail will be backed up ` +
        'and replaced with the solutions. Any other key cancels.',
      onKey(key) {
        if (!readStepNumber(session, key, onStep)) onStep(undefined);
        return true;
      },
    });
  },
};

export function offerUpdate(session: Session): void {
  confirm(session, {
    question:
      'Newer starter code is available for the earlier steps. Update them now? ' +
      'Your code in the gaps is kept, and your files will be backed up.',
    declined: `${UNCHANGED} You can run node rumor update later.`,
    onYes: () => session.host.updateStarters(),
  });
}

export interface Confirmation {
  readonly question: string;
  /** The notice after any key but y. */
  readonly declined: string;
  readonly endsOnSave?: boolean;
  readonly onYes: () => void;
}

export function confirm(session: Session, { question, declined, endsOnSave, onYes }: Confirmation): void {
  session.ask({
    text: `${question} [y/N]`,
    endsOnSave,
    onKey(key) {
      if (key === 'y') onYes();
      else session.notify(declined);
      return true;
    },
  });
}

/**
 * Shows `text` while a page is being prepared. Any key but `ignored` cancels the wait, and q does nothing more, because
 * it was meant for that page. Returns a function that ends the wait, and says whether the page is still wanted.
 */
export function awaitPage(session: Session, text: string, ignored?: string): () => boolean {
  function onKey(key: string): boolean {
    if (key === ignored) awaitPage(session, text, ignored);
    return key === ignored || key === 'q';
  }
  session.ask({ text, endsOnSave: true, onKey });
  return () => {
    const isWanted = session.prompt?.text === text;
    if (isWanted) session.ask(undefined);
    return isWanted;
  };
}

/**
 * Reads a step number that starts with `digit`, asking for a second digit if it could have one. Returns false if no
 * number starts that way. `onStep` gets undefined if the second key makes no step number.
 */
export function readStepNumber(session: Session, digit: string, onStep: (step: Step | undefined) => void): boolean {
  const matches = ALL_STEPS.filter(({ number }) => String(number)[0] === digit);
  if (matches.length === 0) return false;
  if (matches.length === 1) {
    onStep(matches[0]);
    return true;
  }
  session.ask({
    text: `Type a second digit, or press enter for step ${digit}.`,
    acceptsTypeAhead: true,
    onKey(key) {
      const typed = key === 'return' ? digit : digit + key;
      onStep(matches.find(({ number }) => String(number) === typed));
      return true;
    },
  });
  return true;
}
