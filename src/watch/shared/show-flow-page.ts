import { pageOf } from '../../learner/pages/flow-pages.ts';
import { detourShortcut, next } from '../actions/next.ts';
import { jumpToStep } from '../pages/steps.ts';
import { pageKey, type Session, type Shortcut } from '../session/page.ts';
import { isRewarded } from '../session/state.ts';
import { SharedPage } from './shared-page.ts';

const back = pageKey(['q'], undefined, (session) => session.show(undefined));

/** Shows the page that the flow has reached, with the keys that lead on from it. */
export function showFlowPage(session: Session): void {
  session.host.readActivity();
  new SharedPage(session, pageOf(session.state.flow)!, {
    isModal: true,
    isInFlow: true,
    // These pages are about the code that passed, so a save ends them.
    staysOpen: (state) => isRewarded(state) && !state.tests.isRunning,
    show: (page) => session.show(page),
    bindings({ model: { title, leadsOn }, run }) {
      // While a run plays, Enter skips it.
      const hasEnter = leadsOn === true && (run?.stage !== 'playing' || session.host.plain);
      if (title !== undefined) {
        const onward = hasEnter ? { ...next, keys: ['return'], aliases: ['n'], isHighlighted: true } : next;
        return [...(leadsOn === true ? [onward] : []), jumpToStep, back];
      }
      const enter: Shortcut[] = hasEnter ? [{ ...next, keys: ['return'], label: undefined }] : [];
      const offersDetour = run === undefined ? session.host.plain && leadsOn === true : run.stage === 'explanation';
      return [...enter, ...(offersDetour ? [detourShortcut] : []), next, back];
    },
  }).show();
}
