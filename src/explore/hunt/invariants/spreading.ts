import type { Update } from '../../../gossip/types.ts';
import { brief } from '../../../platform/text/brief.ts';
import { factOf } from '../../../view/sequence/talk.ts';
import { sendsOf, type Given, type Moment } from '../moment.ts';
import { sameData } from './same-data.ts';
import { listOf, livingFor, nodes } from './words.ts';
import type { Broken, Promised } from './invariant.ts';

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
