import { join } from 'node:path';
import type { WatchExtension } from '../../../src/watch/session/page.ts';
import { stepOf } from '../../../src/watch/session/state.ts';
import { MAX_STATES } from '../hunt/find-counterexample.ts';
import { HUNTER } from '../hunt/run-in-child.ts';
import { isHuntable } from '../hunt/scenarios.ts';
import { counterexampleEntry } from './counterexample.ts';
import { paperEntry } from './paper.ts';
import { scorecardEntry } from './scorecard.ts';
import { search } from './search.ts';

/** Takes about 300 ms, and catches nine out of ten mistakes that the full search finds. */
const QUICK_SEARCH_STATES = 800;

export const extension: WatchExtension = {
  entries: () => ({ rewards: [paperEntry, scorecardEntry], checks: [counterexampleEntry] }),
  async findCounterexample(state, depth, signal) {
    if (!isHuntable(stepOf(state))) return undefined;
    const result = await search(state, depth === 'quick' ? QUICK_SEARCH_STATES : MAX_STATES, { signal });
    return 'found' in result ? result.found : undefined;
  },
  warmProcess: { program: join(import.meta.dirname, 'child.ts'), serves: HUNTER },
};
