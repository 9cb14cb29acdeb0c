// Step 04: rumor mongering. Each test shows one example, and test/checks runs further cases under the same title.
// `driveNode` creates node 0, and the test plays its peers. `round` and `receive` return what the node sent.
import { expect } from 'vitest';
import type { Update } from '../src/gossip/types.ts';
import type { Push } from '../steps/02-push/push.ts';
import { createNode, type Feedback } from '../steps/04-rumor-decay/rumor-decay.ts';
import './checks/04-rumor-decay.ts';
import { driveNode, ofType } from './support/simulation.ts';
import { property, remainingChecks, test } from './support/step-test.ts';

const red = { key: 'color', value: 'red', version: 1, writer: 4 };
const blue = { key: 'color', value: 'blue', version: 2, writer: 4 };
const large = { key: 'size', value: 'large', version: 1, writer: 4 };

const pushOf = (...updates: Update[]): Push => ({ type: 'push', updates });

/** The two replies to a push of `red`. */
const useful: Feedback = { type: 'feedback', key: 'color', version: 1, writer: 4, news: true };
const redundant: Feedback = { ...useful, news: false };

/** A node that has been spreading these updates for one round. */
function spreading(updates: Update[], options = {}) {
  const node = driveNode(createNode, options);
  for (const update of updates) node.write(update);
  node.round();
  return node;
}

// ---- spread

test('pushes a rumor every round while it is hot', () => {
  const node = driveNode(createNode, { fanout: 3 });
  node.write(red);
  expect(ofType('push', node.round())).toHaveLength(3);
  expect(ofType('push', node.round())).toHaveLength(3);
});

test('sends all hot rumors in one message to each peer', () => {
  const node = spreading([red, large], { fanout: 2 });
  const pushes = ofType('push', node.round());
  expect(pushes).toHaveLength(2);
  expect(pushes[0]?.message.updates).toContainEqual(red);
  expect(pushes[0]?.message.updates).toContainEqual(large);
});

// ---- hear

test('replies news: true when an update is new', () => {
  const node = driveNode(createNode);
  expect(node.receive(2, pushOf(red))).toEqual([
    { to: 2, message: { type: 'feedback', key: 'color', version: 1, writer: 4, news: true } },
  ]);
});

test('replies news: false when it has known the rumor for a round', () => {
  const node = spreading([blue]);
  expect(ofType('feedback', node.receive(2, pushOf(blue)))).toMatchObject([{ message: { news: false } }]);
  const [reply] = ofType('feedback', node.receive(2, pushOf(red))); // `blue` has replaced `red`.
  expect(reply?.message.news, 'news: false').not.toBe(true);
});

test('replies news: true to every sender in the round it learns a rumor', () => {
  const node = driveNode(createNode);
  node.receive(2, pushOf(red));
  expect(ofType('feedback', node.receive(3, pushOf(red)))).toMatchObject([{ message: { news: true } }]);
});

test('replies to each update in a push, with the same key, version and writer', () => {
  const node = spreading([large]);
  const replies = node.receive(2, pushOf(large, blue, red)).map(({ message }) => message);
  expect(replies).toContainEqual({ type: 'feedback', key: 'size', version: 1, writer: 4, news: false });
  expect(replies).toContainEqual({ type: 'feedback', key: 'color', version: 2, writer: 4, news: true });
  expect(replies).toContainEqual({ type: 'feedback', key: 'color', version: 1, writer: 4, news: false });
});

// ---- judge and losesInterest

test('cools a rumor after exactly k redundant pushes in a row', () => {
  const node = spreading([red], { k: 2 });
  node.receive(1, redundant);
  expect(node.isHot('color')).toBe(true);
  node.round();
  node.receive(1, redundant);
  expect(node.isHot('color')).toBe(false);
  expect(node.round()).toEqual([]);
});

test('resets the counter after a useful push', () => {
  const node = spreading([red], { k: 3 });
  node.receive(2, redundant);
  node.receive(2, redundant);
  node.receive(2, useful);
  node.receive(2, redundant);
  expect(node.isHot('color')).toBe(true);
  node.receive(2, redundant);
  expect(node.isHot('color')).toBe(true);
  node.receive(2, redundant);
  expect(node.isHot('color')).toBe(false);
});

test('keeps a cooled update, and replies news: false to it', () => {
  const node = spreading([red], { k: 2 });
  node.receive(1, redundant);
  node.receive(2, redundant);
  expect(node.read('color')).toBe('red');
  expect(ofType('feedback', node.receive(3, pushOf(red)))).toMatchObject([{ message: { news: false } }]);
  expect(node.isHot('color')).toBe(false);
});

test('ignores feedback for a rumor that is not hot', () => {
  const node = spreading([blue], { k: 1 });
  node.receive(2, redundant); // This is about `red`, which `blue` has replaced.
  expect(node.isHot('color')).toBe(true);
});

test('cools each rumor independently', () => {
  const node = spreading([red, large], { k: 2 });
  node.receive(1, redundant);
  node.receive(1, { ...redundant, key: 'size' });
  node.receive(1, redundant);
  expect(node.isHot('color')).toBe(false);
  expect(node.isHot('size')).toBe(true);
});

// ---- the whole node

// A `property` has no single example, so only its cases in test/checks run.
// After any sequence of events, a rumor is hot until its own update has had k redundant pushes in a row.
property('handles a random mix of pushes, feedback and rounds');

// With 100 nodes and k = 1, about 18% never hear the rumor, and there are about 1.7 pushes per node.
property('matches the residue and traffic in the 1987 paper');

// The node never modifies `setup.members` or a message that it receives.
property('leaves its inputs unchanged in all of the tests above');

// ---- bonus tasks

// With k = 4, one redundant push cools about a quarter of all rumors, and a useful push cools none.
property('bonus: feedback-coin: only a redundant push cools the rumor, with probability 1/k');

test('bonus: blind-counter: sends no feedback and ignores any it receives', () => {
  const node = driveNode(createNode, { decay: 'blind-counter', k: 1 });
  expect(node.receive(2, pushOf(red))).toEqual([]);
  node.receive(1, redundant);
  expect(node.isHot('color')).toBe(true);
});

test('bonus: blind-coin: sends no feedback and ignores any it receives', () => {
  const node = driveNode(createNode, { decay: 'blind-coin', k: 1 });
  expect(node.receive(2, pushOf(red))).toEqual([]);
  node.receive(1, redundant);
  expect(node.isHot('color')).toBe(true);
});

test('bonus: blind-counter: cools a rumor after k pushes, useful or not', () => {
  const node = driveNode(createNode, { decay: 'blind-counter', k: 4, fanout: 2 });
  node.write(red);
  expect(node.round()).toHaveLength(2);
  expect(node.round()).toHaveLength(2);
  expect(node.round()).toHaveLength(0);
});

test('bonus: blind-counter: lets several rumors cool in the same round', () => {
  const node = spreading([red, large], { decay: 'blind-counter', k: 1 });
  expect(node.isHot('color')).toBe(false);
  expect(node.isHot('size')).toBe(false);
});

test('bonus: blind-coin: every push cools the rumor with probability 1/k', () => {
  const node = driveNode(createNode, { decay: 'blind-coin', k: 1 });
  node.write(red);
  expect(node.round()).toHaveLength(1);
  expect(node.round()).toHaveLength(0); // With k = 1, the probability is 1.
});

remainingChecks(); // Any in test/checks that have no title above.
