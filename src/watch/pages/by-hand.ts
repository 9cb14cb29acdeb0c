/** Step 10's replicas, to try by hand. */
import type { Application } from '../../course/content/applications.ts';
import { kindOf } from '../../course/content/step.ts';
import { byHandPage } from '../../learner/pages/by-hand.ts';
import type { Move } from '../../sim/histories/history.ts';
import { pageKey, type Entry, type Session } from '../session/page.ts';
import { currentApplication, stepOf } from '../session/state.ts';
import { SharedPage } from '../shared/shared-page.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';

const histories = new WeakMap<Session, Map<Application, readonly Move[]>>();

export const byHandEntry: Entry = {
  name: ENTRIES.byHand,
  isAvailable: (state) => kindOf(stepOf(state)).hasApplications,
  run(session) {
    if (!histories.has(session)) histories.set(session, new Map());
    new SharedPage(session, byHandPage(currentApplication(session.state), histories.get(session)!), {
      isModal: true,
      staysOpen: () => true,
      show: (page) => session.show(page),
      bindings: () => [pageKey(['q'], undefined, () => session.show(undefined))],
    }).show();
  },
};
