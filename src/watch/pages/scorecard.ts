/** The learner's own protocol beside the baseline designs. It is useful before the tests pass, too. */
import { resolve } from 'node:path';
import { measureScorecard, scorecardLines } from '../../explore/scorecard/scorecard.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { textBlock } from '../screen/layout.ts';
import type { Shortcut } from '../session/page.ts';
import { isRewarded, stepOf } from '../session/state.ts';

const SEED = 1;

export const scorecardShortcut: Shortcut = {
  keys: ['g'],
  help: 'show your scorecard',
  isAvailable: (state) => stepOf(state).reward === 'scorecard',
  label: (state) => (isRewarded(state) || state.flow.isPastMilestone === true ? 'scorecard' : undefined),
  isHighlighted: true,
  run: (session) =>
    session.request({
      wait: { name: 'The scorecard', text: 'Running all five levels with each design …' },
      run: (signal) => measureScorecard(resolve(ROOT, session.state.code), { seed: SEED }, signal),
      onDone: (card) => session.show({ key: 'g', content: () => [textBlock(scorecardLines(card, Infinity))] }),
    }),
};
