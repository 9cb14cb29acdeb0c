import { expect, test } from 'vitest';
import { VALUE_SHIFT } from '../../../../src/recording/recording.ts';
import { firstCrossing, firstLoss, majorities, valueMoments } from '../../../../src/recording/story/values.ts';
import { flight, halves, recordingWith, told, type Facts } from './literal-recording.ts';

/** In a cell and in a change, 0 is no value. */
const [FIRST, SECOND] = [1, 2];
const write = (node: number, value: string, round = 1) => ({ key: 'rumor', node, value, round, version: round });
const holding = (...values: number[]) => ({
  cells: values.map((value) => value << VALUE_SHIFT),
  holders: [FIRST, SECOND].map((value) => values.filter((each) => each === value).length),
});
const storyWith = (facts: Facts) => told(valueMoments(recordingWith({ view: 'values', ...facts })));

/** After round 1, the even nodes hold node 0's "a", and the odd ones node 1's "b", which wins the tie. */
function choicesWith(facts: Facts): string[] {
  const earlier = [0, 1, 2, 3].map((node) => ({ node, value: node % 2 === 0 ? FIRST : SECOND }));
  return storyWith({
    features: ['merge'],
    values: ['a', 'b'],
    scenario: { writes: [write(0, 'a'), write(1, 'b')] },
    frames: { 1: holding(FIRST, SECOND, FIRST, SECOND) },
    ...facts,
    changes: [...earlier, ...facts.changes!],
  }).slice(1);
}

const replacing = { round: 2, at: 80, node: 2, from: 1, value: SECOND };
const keeping = { 2: [flight('push', 0, 3, { value: 0, outcome: 'known' })] };
const TIE = 'Their version numbers tie, and "b" was written on the node with the higher ID.';

test('a rule is named once nodes have both kept and replaced a value by it', () => {
  expect(choicesWith({ changes: [replacing] })).toEqual(['Node 2 replaces "a" with "b".']);
  expect(choicesWith({ changes: [replacing], flights: keeping })).toEqual([
    `Node 3 gets "a", but keeps "b". ${TIE} (push {"a"} 0→3)`,
    `Node 2 replaces "a" with "b". ${TIE}`,
  ]);
  expect(choicesWith({ changes: [replacing], flights: keeping, features: [] }).join()).not.toContain('tie');
});

test('no rule is named if another node has broken it', () => {
  const breaking = { round: 2, at: 90, node: 1, from: 0, value: FIRST };
  expect(choicesWith({ changes: [replacing, breaking], flights: keeping })).toEqual([
    'Node 3 gets "a", but keeps "b". (push {"a"} 0→3)',
    'Node 2 replaces "a" with "b".',
    'Node 1 replaces "b" with "a", although their versions tie and "a" was written on the node with the lower ID.',
  ]);
});

test('a majority is told when it changes, and not in every round', () => {
  const frames = { 1: { holders: [5, 3] }, 3: { holders: [4, 4] }, 4: { holders: [2, 6] } };
  expect(told(majorities(recordingWith({ values: ['a', 'b'], frames })))).toEqual([
    'Now 5 of 8 live nodes hold "a".',
    'Now 6 of 8 live nodes hold "b".',
  ]);
});

test('a write to another key, or to a node that is down, is no moment', () => {
  const writes = [{ ...write(0, 'a'), key: 'other' }, write(7, 'b', 2)];
  expect(storyWith({ scenario: { writes }, down: [7] })).toEqual([]);
});

test('a deleted value returns to the node that has discarded its tombstone', () => {
  const story = storyWith({
    values: ['a', ''],
    scenario: { writes: [write(0, 'a'), write(1, '', 2)] },
    frames: { 1: holding(FIRST, FIRST, 0), 2: holding(FIRST, SECOND, 0), 3: holding(FIRST, 0, 0) },
    changes: [
      { round: 1, node: 1, from: 3 },
      { round: 4, node: 2, from: 0 },
      { round: 4, node: 1, from: 4, value: SECOND },
      { round: 5, node: 1, from: 0 },
    ],
  });
  expect(story.slice(2)).toEqual([
    'Node 1 discards its tombstone, and so forgets the delete.',
    'Node 0 holds the deleted "a", and node 1 takes it back.',
  ]);
});

test('a crossing is the first change after the heal that comes from the other side', () => {
  const crossingBy = (type: string) => {
    const changes = [
      { round: 1, node: 5, from: 0 },
      { round: 4, node: 1, from: 0 },
      { round: 4, at: 50, node: 6, from: 2 },
    ];
    const flights = { 4: [flight(type, 2, 6, { value: 0, news: [{ about: -1, belief: 0 }] })] };
    return told([
      firstCrossing(recordingWith({ view: 'rumor', scenario: { faults: [halves(2, 4)] }, changes, flights })),
    ]);
  };
  expect(crossingBy('push')).toEqual(['A push carries the rumor to the other side, from node 2 to node 6. (hot 2→6)']);
  expect(crossingBy('delta')).toEqual([expect.stringMatching(/^A sync carries .* In a sync, .*\(sync 2→6\)$/)]);
});

test('a lost message is shown for as long as the slowest one flies', () => {
  const lost = flight('push', 0, 1, { value: 0, outcome: 'lost', loss: 'loss', depart: 200, arrive: 200 });
  const facts: Facts = { scenario: { latency: [10, 70] }, frames: { 2: { now: { lost: 1 } } }, flights: { 2: [lost] } };
  expect(firstLoss(recordingWith(facts))).toMatchObject({
    round: 2,
    at: 270,
    sentence: "Node 0's push to node 1 is lost.",
  });
});
