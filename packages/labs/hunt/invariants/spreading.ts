import type { Update } from '../../../../src/gossip/types.ts';
import { brief } from '../../../../src/platform/text/brief.ts';
import { updateText } from '../../../../src/host/node/notation.ts';
import { historyOf, isSameVersion, sendsOf, type NodeConfig, type Snapshot } from '../node-snapshot.ts';
import { sameData, type Mismatch, type Invariant } from './invariant.ts';
import { formatList, livePeers, formatNodes } from './node-lists.ts';

export const cooling: Invariant = {
  description: 'A new rumor is hot. It cools after exactly `k` redundant pushes in a row, and stays cooled.',
  needs: 'decay',
  isAboutMessages: false,
  check(now, { k }) {
    const before = now.before!.view;
    for (const [key, update] of now.view.known) {
      const isNews = !isSameVersion(update, before.known.get(key));
      const redundant = isNews ? 0 : countRedundantPushes(now, update);
      const expected = isNews || (before.hot.has(key) && redundant < k);
      if (now.view.hot.has(key) === expected) continue;
      if (isNews)
        return { actual: `does not spread ${key}, which it has just learned`, expected: 'a new rumor is hot' };
      if (!before.hot.has(key))
        return { actual: `spreads ${key} again after it has cooled`, expected: 'it stays cooled' };
      const pushes = `${redundant} redundant ${redundant === 1 ? 'push' : 'pushes'}`;
      return {
        actual: `${expected ? 'stops spreading' : 'still spreads'} ${updateText(update)} after ${pushes} in a row`,
        expected: `${expected ? 'it stays hot' : 'it cools'}, because k is ${k}`,
      };
    }
    return undefined;
  },
};

/** Counts the most recent consecutive feedback messages that reported this exact update as already known. */
function countRedundantPushes(now: Snapshot, update: Update): number {
  let redundant = 0;
  for (const { event, before } of historyOf(now)) {
    if (event.type === 'message' && event.message.type === 'feedback' && isSameVersion(event.message, update)) {
      if (event.message.news === true) break;
      redundant++;
    }
    // Stop at the event in which the node learned the update.
    if (!isSameVersion(before?.view.known.get(update.key), update)) break;
  }
  return redundant;
}

export const pushing: Invariant = {
  description: 'In each round, a node sends one message to each of `fanout` peers, with every update that it spreads.',
  isAboutMessages: true,
  check(now, config) {
    if (now.event.type !== 'round') return undefined;
    const hot = [...now.view.known.values()].filter(({ key }) => now.view.hot.has(key));
    const pushes = sendsOf(now).filter(({ message }) => message.type === 'push');
    return (
      checkRecipients(
        now,
        config,
        hot,
        pushes.map(({ to }) => to),
      ) ??
      checkPayloads(
        hot,
        pushes.map(({ message }) => message.updates ?? []),
      )
    );
  },
};

function checkRecipients(
  now: Snapshot,
  config: NodeConfig,
  hot: readonly Update[],
  sent: readonly number[],
): Mismatch | undefined {
  const live = livePeers(now, config);
  const count = hot.length === 0 ? 0 : Math.min(config.fanout, live.length);
  if (sent.length === count && new Set(sent).size === count && sent.every((peer) => live.includes(peer)))
    return undefined;
  const candidates = count === live.length ? formatNodes(live) : `${count} of these: ${formatNodes(live)}`;
  return {
    actual: `pushes to ${formatNodes(sent)}`,
    expected: hot.length === 0 ? 'no push, since nothing is hot' : count === 0 ? 'no push' : `a push to ${candidates}`,
  };
}

function checkPayloads(hot: readonly Update[], sent: readonly (readonly Update[])[]): Mismatch | undefined {
  const wrong = sent.find((updates) => !sameData(updates, hot));
  if (wrong === undefined) return undefined;
  const [actual, expected] = [formatList(wrong.map(updateText)), formatList(hot.map(updateText))];
  // If the summaries are identical, show the raw fields instead.
  return actual === expected
    ? { actual: `sends ${brief(wrong)}`, expected: brief(hot) }
    : { actual: `sends ${actual}`, expected };
}
