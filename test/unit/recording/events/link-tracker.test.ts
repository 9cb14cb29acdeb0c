import { expect, test } from 'vitest';
import { timeOf } from '../../../../src/recording/events/history.ts';
import { LinkTracker } from '../../../../src/recording/events/link-tracker.ts';

const route = { round: 1, from: 0, to: 1, message: { type: 'ping' } };

function sendTwice(tracker: LinkTracker) {
  tracker.listen({ ...route, type: 'sent', at: 0 });
  tracker.listen({ ...route, type: 'doubled', at: 0 });
}

test('the sender sees both arrivals of a duplicated message', () => {
  const tracker = new LinkTracker(0);
  const detail = tracker.addMessage({ kind: 'effect', text: 'ping' });
  sendTwice(tracker);
  for (const at of [10, 20]) tracker.listen({ ...route, type: 'delivered', at, news: 0 });
  const [first, second] = [10, 20].map((offset) => timeOf({ round: 1, offset }));
  expect(detail).toMatchObject({ fate: `arrived in ${first}, and again in ${second}`, link: { node: 1, id: 1 } });
});

test.each([
  ['delivered', 'lost'],
  ['lost', 'delivered'],
] as const)('a message has arrived if its copies are %s and %s', (...fates) => {
  const tracker = new LinkTracker(0);
  const detail = tracker.addMessage({ kind: 'effect', text: 'ping' });
  sendTwice(tracker);
  for (const type of fates) tracker.listen({ ...route, type, at: 10, news: 0, reason: 'crash' });
  expect(detail).toEqual({
    kind: 'effect',
    text: 'ping',
    fate: `arrived in ${timeOf({ round: 1, offset: 10 })}`,
    link: { node: 1, id: 1 },
  });
});

test('the receiver links both copies to the one send, and the next message to the next', () => {
  const tracker = new LinkTracker(1);
  sendTwice(tracker);
  tracker.listen({ ...route, type: 'sent', at: 0 });
  const causes = [10, 20, 30].map((now) => tracker.causeOf({ ...route, type: 'message' }, now)?.id);
  expect(causes).toEqual([1, 1, 2]);
});
