/** The keys that open step 10, and its replicas to try by hand. */
import type { Application } from '../../course/content/applications.ts';
import { APPLICATIONS_STEP, kindOf } from '../../course/content/steps.ts';
import { finishOf } from '../../learner/model/finish.ts';
import { byHandPage } from '../../learner/pages/by-hand.ts';
import type { Move } from '../../sim/histories/history.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';
import { currentApplication, isLastStep, isPassing, standingsIn, stepOf } from '../session/state.ts';
import { SharedPage } from '../shared/shared-page.ts';

const KEY = 'y';
const histories = new WeakMap<Session, Map<Application, readonly Move[]>>();

/** Step 10 needs no earlier step, so it is offered wherever a course can end. */
export const applicationsShortcut: Shortcut = {
  keys: ['a'],
  help: 'open the like counter',
  isAvailable: (state) =>
    isPassing(state) &&
    (stepOf(state).endsCore === true || isLastStep(state)) &&
    finishOf(standingsIn(state)).offers.some(({ step }) => step === APPLICATIONS_STEP),
  run: ({ host }) => host.goTo(APPLICATIONS_STEP),
};

export const byHandShortcut: Shortcut = {
  keys: [KEY],
  help: 'try it on two replicas',
  isAvailable: (state) => kindOf(stepOf(state)).hasApplications,
  label: () => 'try it',
  run(session) {
    if (!histories.has(session)) histories.set(session, new Map());
    new SharedPage(session, byHandPage(currentApplication(session.state), histories.get(session)!), {
      key: KEY,
      isModal: true,
      staysOpen: () => true,
      show: (page) => session.show(page),
      bindings: () => [
        // Many people follow a key with Enter. Closing the page then would give x and d their usual meanings.
        pageKey(['return'], undefined, () => undefined),
        pageKey(['q'], undefined, () => session.show(undefined)),
      ],
    }).show();
  },
};
