/** The learner's own protocol beside the baseline designs. It is useful before the tests pass, too. */
import { resolve } from 'node:path';
import { measureScorecard, scorecardLines } from '../../explore/scorecard/scorecard.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { textBlock } from '../screen/layout.ts';
import type { Entry } from '../session/page.ts';
import { stepOf } from '../session/state.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';

const SEED = 1;

export const scorecardEntry: Entry = {
  name: ENTRIES.scorecard,
  isAvailable: (state) => stepOf(state).reward === 'scorecard',
  run: (session) =>
    session.request({
      wait: { name: 'The scorecard', text: 'Running all five levels with each design …' },
      run: (signal) => measureScorecard(resolve(ROOT, session.state.code), { seed: SEED }, signal),
      onDone: (card) => session.show({ content: () => [textBlock(scorecardLines(card, Infinity))] }),
    }),
};
