// Step 08: a real cluster. Each test shows one example, and test/checks runs further cases under the same title.
import { expect } from 'vitest';
import * as step from '../steps/08-cluster/cluster.ts';
import { createNode, encode, run } from '../steps/08-cluster/cluster.ts';
import './checks/08-cluster.ts';
import { createNetwork, driveMember } from './support/member-driver.ts';
import { property, remainingChecks, test } from './support/step-test.ts';
import { traced } from './support/traced.ts';

const { decode } = traced(step); // Your function. A failure lists its calls.

const ping = { type: 'ping', seq: 7, origin: 4 } as const;
const ack = { type: 'ack', seq: 7, origin: 4 } as const;
const red = { key: 'color', value: 'red', version: 2, writer: 3 };

const bytesOf = (text: string) => new TextEncoder().encode(text);

/** A membership update. Versions 1 to 3 are incarnation 0, versions 4 to 6 are incarnation 1, and so on. */
function about(member: number, value: string, version: number) {
  return { key: `member/${member}`, value, version, writer: member };
}

// ---- decode

test('decodes every kind of message', () => {
  expect(decode(bytesOf('{"type":"ping","seq":7,"origin":4}'))).toEqual(ping);
  expect(decode(encode({ type: 'push', updates: [red] }))).toEqual({ type: 'push', updates: [red] });
});

test('decodes only the given bytes, not the buffer around them', () => {
  const buffer = bytesOf('xxx{"type":"push","updates":[]}xxx');
  expect(decode(buffer.subarray(3, -3))).toEqual({ type: 'push', updates: [] });
});

test('rejects messages that are almost valid', () => {
  expect(decode(bytesOf('null'))).toBeUndefined();
  expect(decode(bytesOf('{"type":"pong"}'))).toBeUndefined();
  expect(decode(bytesOf('{"type":"ping","seq":7}'))).toBeUndefined();
  expect(decode(bytesOf('{"type":"ping","seq":"7","origin":4}'))).toBeUndefined();
  expect(decode(bytesOf('{"type":"ping","seq":7,"origin":4,"urgent":true}'))).toBeUndefined();
});

test('rejects truncated messages and invalid UTF-8', () => {
  expect(decode(bytesOf('{"type":"ping","se'))).toBeUndefined();
  const bytes = bytesOf('{"type":"delta","updates":[],"wanted":["?"]}');
  bytes[bytes.length - 4] = 0xff; // In place of the "?". This byte is never valid in UTF-8.
  expect(decode(bytes)).toBeUndefined();
});

// A `property` has no single example, so only its cases in test/checks run.
// Any valid message survives the round trip. One wrong field, or random bytes, give undefined.
property('decode(encode(m)) is m, and decode never throws, for any m and any bytes');

// ---- waitForRound
// `driveMember` runs your member around a fake node 3. That node records its `events`, and returns the effects in
// `replies` for its first event of each type. `wait`, `receive`, `join` and `leave` return the datagrams sent.

test('runs one round after another', () => {
  const member = driveMember(run);
  member.wait(100_000);
  expect(member.events('round').length, 'about 100').toBeGreaterThanOrEqual(90); // With waits of 1,100 ms.
  expect(member.events('round').length, 'about 100').toBeLessThanOrEqual(112); // With waits of 900 ms.
});

test('waits a random 900 to 1,100 ms between rounds', () => {
  const member = driveMember(run);
  member.wait(200_000);
  const times = member.events('round').map(({ at }) => at);
  const waits = times.map((time, i) => time - (times[i - 1] ?? 0));
  // The test allows 3 ms for rounding.
  expect(
    waits.filter((wait) => wait < 897 || wait > 1103),
    'every wait between 900 and 1,100 ms',
  ).toEqual([]);
  expect(Math.min(...waits), 'some waits close to 900 ms').toBeLessThan(930);
  expect(Math.max(...waits), 'some waits close to 1,100 ms').toBeGreaterThan(1070);
});

// ---- happen

test("encodes and sends the node's messages", () => {
  const effects = [
    { type: 'send', to: 4, message: ack },
    { type: 'send', to: 5, message: ping },
  ] as const;
  const member = driveMember(run, { replies: { message: effects } });
  expect(member.receive(4, ping)).toEqual([
    { to: 4, message: ack },
    { to: 5, message: ping },
  ]);
});

test('passes each message and sender to the node', () => {
  const member = driveMember(run);
  member.receive(4, ping);
  expect(member.events('message'), 'that message once, from node 4').toMatchObject([
    { event: { type: 'message', from: 4, message: ping } },
  ]);
});

test('passes each timer to the node when it is due, with the right ID', () => {
  const member = driveMember(run, { replies: { round: [{ type: 'timer', id: 'soon', after: 300 }] } });
  member.wait(8000);
  const [round] = member.events('round');
  expect(member.events('timer'), "the timer 'soon', 300 ms after the first round").toEqual([
    { at: round!.at + 300, event: { type: 'timer', id: 'soon' } },
  ]);
});

test("sends the node's messages when a timer fires", () => {
  const member = driveMember(run, {
    replies: {
      round: [{ type: 'timer', id: 'first', after: 100 }],
      timer: [{ type: 'send', to: 5, message: ping }],
    },
  });
  expect(member.wait(1300)).toEqual([{ to: 5, message: ping }]);
});

test('sets every timer the node asks for, after any kind of event', () => {
  const timers = [
    { type: 'timer', id: 'twice', after: 300 },
    { type: 'timer', id: 'twice', after: 700 },
  ] as const;
  const member = driveMember(run, { replies: { message: timers } });
  member.receive(4, ping);
  member.wait(1000);
  expect(member.events('timer'), 'one at 300 ms, and one at 700 ms').toMatchObject([{ at: 300 }, { at: 700 }]);
});

// ---- join

test('announces itself when it joins', () => {
  const member = driveMember(run);
  member.join(['a']);
  expect(member.written).toEqual([about(3, 'alive', 1)]);

  const first = driveMember(run);
  first.join([]); // The first member of a cluster has no seed nodes.
  expect(first.written).toEqual([about(3, 'alive', 1)]);
});

test('sends its digest to a seed node immediately', () => {
  const member = driveMember(run);
  expect(member.join(['a', 'b'])).toEqual([
    { to: 'a', message: { type: 'digest', versions: [{ key: 'member/3', version: 1, writer: 3 }] } },
  ]);
});

test('tries one seed node per round until it gets a reply', () => {
  const member = driveMember(run);
  member.join(['a', 'b', 'c']);
  const attempts = member.wait(20_500).length; // No reply comes.
  expect(attempts, 'about 20 digests').toBeGreaterThanOrEqual(14);
  expect(attempts, 'about 20 digests').toBeLessThanOrEqual(42);
  member.wait(69_500);
  const recent = member.wait(60_000).map(({ to }) => to);
  expect(new Set(recent), 'digests to all three seed nodes').toEqual(new Set(['a', 'b', 'c']));
});

test('stops retrying after a reply', () => {
  const member = driveMember(run);
  member.join(['a']);
  member.wait(500);
  member.receive(5, { type: 'delta', updates: [], wanted: [] });
  expect(member.wait(5000)).toEqual([]);
});

test('builds a new digest for each attempt', () => {
  const member = driveMember(run);
  const first = member.join(['a']);
  member.write(red);
  const [, second] = [...first, ...member.wait(1500)];
  expect(JSON.stringify(second?.message ?? ''), 'a digest with the key color').toContain('color');
});

test('sends nothing when there are no seed nodes', () => {
  const member = driveMember(run);
  expect(member.join([])).toEqual([]);
  expect(member.wait(5000)).toEqual([]);
});

// ---- leave

const peers = [10, 11, 12, 13, 14, 15, 16].map((peer) => about(peer, 'alive', 1));

test('declares itself dead on leaving, in its current incarnation', () => {
  const member = driveMember(run, { known: [about(3, 'alive', 4), ...peers] });
  const [sent] = member.leave();
  expect(sent?.message, 'a push with only 3 is dead (inc 1, v6)').toEqual({
    type: 'push',
    updates: [about(3, 'dead', 6)],
  });
});

test('notifies three live peers when it leaves', () => {
  const member = driveMember(run, { known: peers, beliefs: new Map([[11, 'dead']]) });
  const notified = member.leave().map(({ to }) => to);
  expect(new Set(notified).size, 'three different peers').toBe(3);
  expect(notified, 'nothing to node 11').not.toContain(11);
});

test('stays silent after it has left, even if timers are still set', () => {
  const member = driveMember(run, { replies: { message: [{ type: 'send', to: 4, message: ack }] } });
  member.join(['a']);
  member.leave();
  expect(member.wait(1500)).toEqual([]);
  expect(member.receive(4, ping)).toEqual([]);
  expect(member.events('message'), 'no event after it has left').toEqual([]);
  member.wait(20_000);
  expect(member.timersSetIn(10_000), 'no more timers').toBe(0);
});

// ---- a cluster of your nodes
// `start(id, seeds)` runs a member around your node from step 07, at the address "host-ID".

test('a cluster forms when nodes join one by one, with no false suspicions', () => {
  const network = createNetwork({ createNode, run });
  network.start(0, []);
  const one = network.start(1, ['host-0']);
  network.wait(700);
  const two = network.start(2, ['host-0']);
  network.wait(60_000);
  expect(one.belief(2)).toBe('alive');
  expect(two.belief(1)).toBe('alive');
});

test('a cluster forms and spreads a write when all nodes join at once, with 10% message loss', () => {
  const network = createNetwork({ createNode, run }, { loss: 0.1 });
  network.start(0, []);
  const one = network.start(1, ['host-0']);
  const two = network.start(2, ['host-0']);
  two.write({ key: 'color', value: 'red', version: 1, writer: 2 });
  network.wait(100_000);
  expect(one.read('color')).toBe('red');
});

test('joins even if one seed node does not exist, one is itself, and one starts late', () => {
  const network = createNetwork({ createNode, run });
  network.start(1, ['nowhere', 'host-1', 'host-0']);
  network.wait(5000);
  const zero = network.start(0, []);
  network.wait(60_000);
  expect(zero.belief(1)).toBe('alive');
});

test('all nodes see a killed node as dead, and as alive again after a restart', () => {
  const network = createNetwork({ createNode, run });
  const zero = network.start(0, []);
  const one = network.start(1, ['host-0']);
  network.start(2, ['host-0']);
  network.start(3, ['host-0']);
  network.wait(20_000);
  one.kill();
  network.wait(40_000);
  expect(zero.belief(1)).toBe('dead');
  network.start(1, ['host-0']);
  network.wait(40_000);
  expect(zero.belief(1)).toBe('alive');
});

test('a node that leaves gracefully is never suspected', () => {
  const network = createNetwork({ createNode, run });
  const zero = network.start(0, []);
  const one = network.start(1, ['host-0']);
  network.wait(20_000);
  one.leave();
  network.wait(30); // A datagram takes 20 ms.
  expect(zero.belief(1)).toBe('dead');
});

remainingChecks(); // Any in test/checks that have no title above.
