import { pageOf } from '../../learner/pages/flow-pages.ts';
import { next } from '../actions/next.ts';
import { pageKey, type Session } from '../session/page.ts';
import { isRewarded } from '../session/state.ts';
import { SharedPage } from './shared-page.ts';
import { goTo } from '../pages/map.ts';

const back = pageKey(['q'], undefined, (session) => session.show(undefined));
const answerFirst = pageKey(['return'], undefined, (session) => session.notify('Predict first: press a, b or c.'));

/** Shows the page that the flow has reached, with the keys that lead on from it. */
export function showFlowPage(session: Session): void {
  session.host.readActivity();
  new SharedPage(session, pageOf(session.state.flow)!, {
    isModal: true,
    isInFlow: true,
    // These pages are about the code that passed, so a save ends them.
    staysOpen: (state) => isRewarded(state) && !state.tests.isRunning,
    show: (page) => session.show(page),
    goTo: (to) => goTo(session, to),
    bindings: ({ awaitsAnswer }) => [awaitsAnswer ? answerFirst : next, back],
  }).show();
}
