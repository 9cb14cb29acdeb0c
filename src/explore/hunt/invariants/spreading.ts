import type { Update } from '../../../gossip/types.ts';
import { brief } from '../../../platform/text/brief.ts';
import { factOf } from '../../../view/sequence/talk.ts';
import { backFrom, isSame, sendsOf, type Given, type Moment } from '../moment.ts';
import { sameData, type Broken, type Promised } from './invariant.ts';
import { listOf, livingFor, nodes } from './words.ts';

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

export const tells: Promised = {
  sentence: 'In each round, a node sends one message to each of `fanout` peers, with every update that it spreads.',
  since: 2,
  isAboutTalk: true,
  broken(now, given) {
    if (now.event.type !== 'round') return undefined;
    const hot = [...now.view.known.values()].filter(({ key }) => now.view.hot.has(key));
    const pushes = sendsOf(now).filter(({ message }) => message.type === 'push');
    return (
      wrongPeers(
        now,
        given,
        hot,
        pushes.map(({ to }) => to),
      ) ??
      wrongNews(
        hot,
        pushes.map(({ message }) => message.updates ?? []),
      )
    );
  },
};

function wrongPeers(now: Moment, given: Given, hot: readonly Update[], told: readonly number[]): Broken | undefined {
  const living = livingFor(now, given);
  const count = hot.length === 0 ? 0 : Math.min(given.fanout, living.length);
  if (told.length === count && new Set(told).size === count && told.every((peer) => living.includes(peer)))
    return undefined;
  const among = count === living.length ? nodes(living) : `${count} of these: ${nodes(living)}`;
  return {
    did: `pushes to ${nodes(told)}`,
    right: hot.length === 0 ? 'no push, since nothing is hot' : count === 0 ? 'no push' : `a push to ${among}`,
  };
}

function wrongNews(hot: readonly Update[], told: readonly (readonly Update[])[]): Broken | undefined {
  const wrong = told.find((updates) => !sameData(updates, hot));
  if (wrong === undefined) return undefined;
  const [did, right] = [listOf(wrong.map(factOf)), listOf(hot.map(factOf))];
  // Where the difference is in a field that words leave out, show the fields.
  return did === right ? { did: `sends ${brief(wrong)}`, right: brief(hot) } : { did: `sends ${did}`, right };
}
