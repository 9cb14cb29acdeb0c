/** The learner's own protocol beside the baseline designs. It is useful before the tests pass, too. */
import { resolve } from 'node:path';
import { measureScorecard, scorecardLines } from '../scorecard/scorecard.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { textBlock } from '../../../src/watch/screen/layout.ts';
import type { Entry } from '../../../src/watch/session/page.ts';
import { stepOf } from '../../../src/watch/session/state.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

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
