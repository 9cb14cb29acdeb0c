import { expect, test } from 'vitest';
import { ActivityLog } from '../../room/activity-log.ts';
import { RUMOR_KEY } from '../../room/notice.ts';

/** The log of node 1, which reports on node 9. Each event takes one millisecond, and the first is at 1. */
function logOf(...events: object[]): ActivityLog {
  let now = 0;
  const log = new ActivityLog(1, () => now);
  log.subject = 9;
  for (const event of events) {
    now++;
    log.record(event as never);
  }
  return log;
}

const sent = (to: unknown, message: object) => ({ type: 'sent', to, message });
const got = (from: number, message: object) => ({ type: 'delivered', from, message });
const learned = (from: number, update: object) => ({ type: 'learned', from, update });
const believes = (belief: string) => ({ type: 'believes', peer: 9, belief });
const probe = (target: number, seq: number) => sent(target, { type: 'ping', seq, origin: 1 });
const rumor = { key: RUMOR_KEY, value: 'psst', version: 5 };
const push = { type: 'push', updates: [rumor] };

test('a rumor is credited to the peer whose message brought it first', () => {
  const other = learned(4, { key: 'lunch', value: 'pizza', version: 5 });
  const duplicate = { ...push, type: 'delta' };
  expect(logOf(got(4, push), other).rumor(5)).not.toHaveProperty('via');
  expect(logOf(got(2, push), learned(2, rumor), got(3, duplicate)).rumor(5)).toMatchObject({
    via: 2,
    by: 'push',
    received: 2,
    pushed: 0,
  });
});

test('only pushes of the latest rumor to other nodes are counted', () => {
  const old = { type: 'push', updates: [{ ...rumor, version: 4 }] };
  const uncounted = [sent(1, push), sent(undefined, push), sent(2, { ...push, type: 'delta' }), sent(2, old)];
  const log = logOf(sent(2, old), sent(2, push), sent(3, push), ...uncounted);
  expect([log.rumor(5), log.rumor(4)]).toMatchObject([{ received: 0, pushed: 2 }, undefined]);
});

test('a probe has failed if the next one starts before its ack', () => {
  const proxies = [sent(2, { type: 'ping-req', seq: 7 }), sent(3, { type: 'ping-req', seq: 6 })];
  const outageAfter = (ack: object) => logOf(probe(9, 7), ...proxies, got(2, ack), probe(4, 8)).outage();
  const failed = { probe: { at: 1, proxies: [2] } };
  expect(outageAfter({ type: 'ack', seq: 7, origin: 1 })).toBeUndefined();
  expect(outageAfter({ type: 'ack', seq: 6, origin: 1 })).toEqual(failed);
  expect(outageAfter({ type: 'ack', seq: 7, origin: 5 })).toEqual(failed);
});

test('a ping for another node is recorded as a relay, until the target answers', () => {
  const relay = sent(9, { type: 'ping', seq: 3, origin: 5 });
  const ack = got(9, { type: 'ack', seq: 3, origin: 5 });
  expect(logOf(relay, sent(9, { type: 'ping', seq: -1, origin: 6 })).outage()).toEqual({ relayedFor: [5] });
  expect(logOf(relay, ack).outage()).toBeUndefined();
  expect(logOf(relay, believes('suspect'), ack).outage()).toEqual({ relayedFor: [5], suspect: { at: 2 } });
});

test('a belief names its source, unless the node drew the conclusion itself', () => {
  const news = [got(2, { type: 'push' }), learned(2, { key: 'member/9', value: 'suspect' })];
  expect(logOf(...news, believes('suspect'), believes('dead')).outage()).toEqual({
    suspect: { via: 2, by: 'push', at: 3 },
    dead: { at: 4 },
  });
});

test("a new suspicion replaces one that was refuted, but not the subject's death", () => {
  expect(logOf(...['suspect', 'alive', 'suspect'].map(believes)).outage()).toEqual({ suspect: { at: 3 } });
  expect(logOf(...['dead', 'alive', 'suspect'].map(believes)).outage()).toMatchObject({ dead: { at: 1 } });
});

test("a node's own record is its refutation", () => {
  const log = logOf(got(2, { type: 'ping' }), learned(2, { key: 'member/1', value: 'alive' }));
  log.subject = 1;
  expect(log.outage()).toEqual({ alive: { via: 2, by: 'ping', at: 2 } });
});
