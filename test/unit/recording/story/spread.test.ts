import { expect, test } from 'vitest';
import { REMOVED } from '../../../../src/recording/recording.ts';
import { pickMoments } from '../../../../src/recording/story/picks.ts';
import { rumorMoments } from '../../../../src/recording/story/spread.ts';
import { flight, recordingWith, told, type Facts } from './literal-recording.ts';

const storyWith = (facts: Facts) => told(rumorMoments(recordingWith({ view: 'rumor', ...facts })));

test("step 01 follows node 0's picks, and names the last node to be picked", () => {
  const called = (...counts: number[]) => ({ callers: 4, called: counts });
  const recording = recordingWith({
    frames: { 0: called(0, 0, 0, 0), 1: called(2, 2, 0, 0), 2: called(3, 4, 1, 0), 3: called(4, 5, 2, 1) },
    flights: {
      1: [flight('push', 0, 1), flight('push', 2, 0)],
      2: [flight('push', 0, 1), flight('push', 0, 2, { depart: -10 })],
      3: [flight('push', 0, 2), flight('push', 1, 3)],
    },
  });
  expect(told(pickMoments(recording))).toEqual([
    expect.stringMatching(/^Node 0 picks node 1 to send a message to\..*\(picked 0→1\)$/),
    '4 nodes pick peers in this round, and 2 nodes are not picked at all.',
    'In the next round, node 0 picks node 1 again. (picked 0→1)',
    'Every node has now been picked at least once. It took longest for node 3. (picked 1→3)',
  ]);
});

test.each([
  [2, 3, ['The rumor is still hot on 2 nodes, and 3 nodes do not have it.']],
  [3, 2, []],
  [0, 5, []],
  [2, 0, []],
])(
  'with 3 cooled nodes, %i hot ones and %i without the rumor, step 04 says %j',
  (spreading, susceptible, sentences) => {
    const frames = { 3: { removed: 3, spreading, susceptible } };
    expect(storyWith({ features: ['decay'], frames }).slice(1)).toEqual(sentences);
  },
);

test('a later step tells where the rumor has stopped, unless it has reached every node', () => {
  const storyOfReach = (knowing: number) =>
    storyWith({
      features: ['probes'],
      frames: { 1: { knowing: 2, spreading: 2 }, 4: { knowing, susceptible: 8 - knowing, spreading: 0 } },
    });
  expect(storyOfReach(5)).toEqual(['The rumor has reached 5 of 8 nodes, and no node spreads it anymore.']);
  expect(storyOfReach(8)).toEqual([]);
});

test('a node is said to stop pushing only if the next round shows that it did', () => {
  const push = (to: number, outcome: 'known' | 'news') => flight('push', 0, to, { value: 0, outcome });
  const feedback = flight('feedback', 1, 0, { depart: 50, arrive: 100, saysNews: false });
  const storyBefore = (next: ReturnType<typeof flight>) =>
    storyWith({
      features: ['decay'],
      scenario: { decay: 'feedback-counter', k: 1 },
      frames: { 2: { removed: 1, cells: [REMOVED] } },
      flights: { 2: [push(2, 'news'), push(1, 'known'), feedback], 3: [next] },
    });
  expect(storyBefore(flight('ping', 0, 1))).toEqual([
    'After 1 redundant push, the rumor cools on node 0, which stops pushing it. (hot 0→1) (cooled 1→0)',
  ]);
  expect(storyBefore(push(3, 'news'))).toEqual([expect.stringContaining('cools on node 0. ')]);
});
