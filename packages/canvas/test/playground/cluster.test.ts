import { expect, test } from 'vitest';
import { LiveCluster } from '../../playground/cluster.ts';
import { INPUT, write } from './states.ts';

const pizza = write('pizza', 1, 0);

/**
 * Plays a round in which node 0 writes pizza and sends these messages, and node 9 is down. A node stores the pizza in
 * any message but a ping or a digest, and suspects node 9 if the message says so.
 */
function roundWith(...sends: [to: number, message: object][]) {
  const cluster = new LiveCluster(({ id }) => {
    let held: typeof pizza | undefined;
    const beliefs = new Map<number, 'suspect'>();
    return {
      id,
      beliefs,
      write: (update) => void (held = update),
      read: () => held,
      isHot: () => false,
      handle(event) {
        const text = event.type === 'message' ? JSON.stringify(event.message) : '';
        if (text.includes('pizza')) held = pizza;
        if (text.includes('suspect')) beliefs.set(9, 'suspect');
        return id === 0 && event.type === 'round'
          ? sends.map(([to, message]) => ({ type: 'send', to, message }) as never)
          : [];
      },
    };
  });
  return cluster.play({ ...INPUT, hasRepair: true, down: [9], writes: [{ node: 0, value: 'pizza' }] });
}

const push = () => ({ type: 'push', updates: [pizza] });
const drawnIn = ({ transfers }: ReturnType<typeof roundWith>) =>
  transfers.map(({ to, purpose, outcome }) => `${purpose} to ${to}: ${outcome}`);

test('each message is counted as news, repair or a check', () => {
  const { cost } = roundWith(
    [1, push()],
    [1, { type: 'feedback', key: 'rumor' }],
    [2, { type: 'digest' }],
    [2, { type: 'delta', updates: [pizza] }],
    [3, { type: 'ping' }],
    [3, { type: 'feedback', key: 'member/9' }],
    [3, { type: 'push', updates: [{ ...pizza, key: 'member/9' }] }],
  );
  expect(cost).toEqual({ news: 2, repair: 2, checks: 3 });
});

test('messages that carry the value are drawn, beginning with those that brought news', () => {
  const shared = push();
  const round = roundWith([9, shared], [1, shared], [1, push()], [2, { ...push(), type: 'delta' }]);
  expect(drawnIn(round)[0]).toBe('news to 1: news');
  expect(drawnIn(round).slice(1).sort()).toEqual(['news to 1: known', 'news to 9: lost', 'repair to 2: news']);
});

test('a ping is drawn only if it is lost, and other checks only if they change a belief', () => {
  const suspicion = () => ({ type: 'push', updates: [{ ...pizza, key: 'member/9', value: 'suspect' }] });
  const round = roundWith(
    [1, { type: 'ping' }],
    [9, { type: 'ping' }],
    [9, suspicion()],
    [2, suspicion()],
    [2, suspicion()],
  );
  expect(drawnIn(round)).toEqual(['checks to 2: news', 'checks to 9: lost']);
  expect(round.transfers[0]!.told).toEqual({ about: 9, belief: 'suspect' });
});

test("a message in a learner's own format is drawn by its effect", () => {
  const round = roundWith([1, { type: 'own', json: '"pizza"' }], [2, { type: 'own', json: '"hello"' }]);
  expect(round.transfers).toEqual([{ from: 0, to: 1, purpose: 'news', value: 'pizza', outcome: 'news' }]);
});
