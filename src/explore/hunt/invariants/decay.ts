import type { Update } from '../../../gossip/types.ts';
import { factOf } from '../../../view/sequence/talk.ts';
import { backFrom, isSame, type Moment } from '../moment.ts';
import type { Promised } from './invariant.ts';

export const cools: Promised = {
  sentence: 'A new rumor is hot. It cools after exactly `k` redundant pushes in a row, and stays cooled.',
  since: 4,
  isAboutTalk: false,
  broken(now, { k }) {
    const before = now.before!.view;
    for (const [key, update] of now.view.known) {
      const isNews = !isSame(update, before.known.get(key));
      const contacts = isNews ? 0 : unnecessaryContacts(now, update);
      const right = isNews || (before.hot.has(key) && contacts < k);
      if (now.view.hot.has(key) === right) continue;
      if (isNews) return { did: `does not spread ${key}, which it has just learned`, right: 'a new rumor is hot' };
      if (!before.hot.has(key)) return { did: `spreads ${key} again after it has cooled`, right: 'it stays cooled' };
      const calls = `${contacts} redundant ${contacts === 1 ? 'push' : 'pushes'}`;
      return {
        did: `${right ? 'stops spreading' : 'still spreads'} ${factOf(update)} after ${calls} in a row`,
        right: `${right ? 'it stays hot' : 'it cools'}, because k is ${k}`,
      };
    }
    return undefined;
  },
};

/** How often in a row somebody has answered that this very update was no news, up to now. */
function unnecessaryContacts(now: Moment, update: Update): number {
  let contacts = 0;
  for (const { event, before } of backFrom(now)) {
    if (event.type === 'message' && event.message.type === 'feedback' && isSame(event.message, update)) {
      if (event.message.news === true) break;
      contacts++;
    }
    // Here it was news.
    if (!isSame(before?.view.known.get(update.key), update)) break;
  }
  return contacts;
}
