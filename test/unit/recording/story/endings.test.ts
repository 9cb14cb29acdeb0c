import { describe, expect, test } from 'vitest';
import type { Metric } from '../../../../src/recording/recording.ts';
import { factsOf } from '../../../../src/recording/story/facts.ts';
import { comparedFigures, concludeGain, figureOf } from '../../../../src/recording/story/gain.ts';
import { harmIn } from '../../../../src/recording/story/harm.ts';
import { runningTotal, storyOf } from '../../../../src/recording/story/story.ts';
import { halves, recordingWith, told, type Facts } from './literal-recording.ts';

const endingOf = (facts: Facts) => storyOf(recordingWith(facts)).ending;
const falseDeaths = [{ round: 2, node: 0, peer: 5, cause: 'cooled' }] as const;
const healed = { faults: [halves(1, 3)] };

/** In the last round, this many peers consider each of nodes 5, 6 and so on dead. */
function doubted(...peers: number[]): Facts {
  const last = { falselyDead: peers.filter(Boolean).length, opinions: peers.map((dead) => ({ dead, suspect: 0 })) };
  return { subjects: peers.map((_, index) => 5 + index), frames: { 5: last } };
}

test.each<[string, Facts]>([
  ['At the end, live node 6 is considered dead by 2 peers.', doubted(0, 2)],
  ['At the end, 2 live nodes are considered dead by 1 peer each.', doubted(1, 1)],
  ['At the end, 2 live nodes are considered dead by up to 3 peers each.', doubted(1, 3)],
  [
    'The network is still partitioned, and so far, live node 5 is considered dead by 1 peer.',
    { ...doubted(1), scenario: { faults: [halves(1)] } },
  ],
  [
    'The partition healed in round 3, but at the end, live node 5 is considered dead by 1 peer.',
    { ...doubted(1), scenario: healed },
  ],
  ['At the end, live node 5 is considered dead by 1 peer.', { ...doubted(1), scenario: healed, hidesCauses: true }],
  ['1 live node was wrongly declared dead, but no live node is considered dead anymore.', { falseDeaths }],
  [
    '1 live node was wrongly declared dead. ' +
      'The partition healed in round 3, and from round 4 on, no live node was considered dead.',
    { falseDeaths, scenario: healed, frames: { 2: { falselyDead: 1 }, 4: { falselyDead: 0 } } },
  ],
  [
    'Node 3 refuted 1 suspicion and was never declared dead.',
    { followed: [3], refutations: [3, 4, 4].map((node) => ({ round: 2, node, incarnation: 1 })) },
  ],
  [
    'The picks are unfair: each node was picked 0 to 200 times.',
    { view: 'calls', scenario: { rounds: 100 }, frames: { 0: { called: [0, 200, 100, 100, 100, 100, 100, 100] } } },
  ],
  [
    'The run ends with the rumor on 5 of 8 nodes.',
    { view: 'rumor', features: ['sync'], frames: { 1: { knowing: 5 } } },
  ],
  [
    'No live node was declared dead.',
    { followed: [3], refutations: [{ round: 2, node: 3, incarnation: 1 }], hidesCauses: true },
  ],
  ['The run stops early, in round 4.', { fault: { round: 4, sentence: 'it threw' } }],
  [
    'The rumor does not cool: all 8 nodes are still spreading it in round 51.',
    {
      view: 'rumor',
      features: ['decay'],
      scenario: { rounds: 51 },
      frames: { 1: { knowing: 8, susceptible: 0, spreading: 8 } },
    },
  ],
  [
    'In the end, no live node has the rumor. At the end, live node 5 is considered dead by 1 peer.',
    { ...doubted(1), view: 'rumor' },
  ],
  ['In the end, no live node has the rumor.', { ...doubted(1), view: 'rumor', hidesCauses: true }],
  [
    'The newest value reached 6 of 8 live nodes, but the nodes disagree on other keys.',
    { view: 'replicas', divergedKeys: ['other'], frames: { 5: { holders: [2, 6], latest: 1 } } },
  ],
])('a run ends with %j', (ending, facts) => {
  expect(endingOf(facts)).toBe(ending);
});

test("an application's run ends with what its users saw", () => {
  const endingWith = (view: Facts['view'], clients: object) =>
    endingOf({ view, down: [7], frames: { 5: { clients } } });
  const shown = ['9', '9', '8', '9', '9', '9', '7', undefined];
  expect(endingWith('counter', { truth: '9', shown, behind: [], isConverged: false })).toBe(
    '5 of 7 live nodes show the correct total of 9 likes. The nodes still store different data.',
  );
  expect(endingWith('cart', { truth: '[tea]', shown, behind: [], isConverged: true })).toMatch(
    /^0 of 7 live nodes show the correct cart, \[tea\]\. All live nodes .* A remove should undo only/,
  );
  expect(endingWith('profile', { tally: { requests: 80, stale: 3, refused: 1 } })).toContain(
    '3 of 80 requests showed a user an older page than they had already seen, and 1 request was refused.',
  );
});

test('false deaths are explained, except across a partition or in an incident', () => {
  const stories = [{}, { scenario: healed }, { hidesCauses: true }].map((facts) =>
    storyOf(recordingWith({ falseDeaths, ...facts })),
  );
  expect(stories.map(({ detail, isExplained }) => [detail, isExplained])).toEqual([
    ['In 1 false death, the refutation had cooled before it reached the accuser.', true],
    [undefined, true],
    [undefined, false],
  ]);
});

test('the running total counts nodes, or pairs of nodes if there is a partition', () => {
  const frames = { 2: { everFalselyDead: 3, falsePositives: 7 }, 4: { falsePositives: 0 } };
  expect(runningTotal(recordingWith({ frames }), 1)).toBe('');
  expect(runningTotal(recordingWith({ frames }), 2)).toContain('3 live nodes have been wrongly declared dead');
  expect(runningTotal(recordingWith({ frames, scenario: healed }), 2)).toContain('In 7 cases');
  expect(runningTotal(recordingWith({ frames, scenario: healed }), 4)).toContain('No node considers');
});

test("an unreadable protocol's story is its first write, unless that never happened", () => {
  const writes = [3, 2].map((round) => ({ key: 'rumor', value: 'a', version: round, round, node: round }));
  const momentsWith = (facts: Facts) =>
    told(storyOf(recordingWith({ view: 'replicas', scenario: { writes }, ...facts })).moments);
  expect(momentsWith({})).toEqual([expect.stringContaining('A client writes a value on node 2.')]);
  expect(momentsWith({ down: [2] })).toEqual([]);
  expect(momentsWith({ key: 'other' })).toEqual([]);
  expect(momentsWith({ fault: { round: 2, sentence: 'it threw' } })).toEqual([]);
});

test.each([
  ['falling', { 11: { falsePositives: 9 }, 12: { falsePositives: 8 } }, ['sync'], 12, true],
  ['steady', { 4: { falsePositives: 9 } }, ['sync'], 12, false],
  ['steady, just after the heal', { 4: { falsePositives: 9 } }, ['sync'], 8, true],
  ['steady, just after the heal, without anti-entropy', { 4: { falsePositives: 9 } }, [], 8, false],
] as const)('a run whose false positives are %s was cut short: $4', (_, frames, features, rounds, isCutShort) => {
  const recording = recordingWith({ ending: 'rounds', frames, features, scenario: { ...healed, rounds } });
  expect(factsOf(recording)).toMatchObject({ healedIn: 3, isCutShort });
});

describe('a gain', () => {
  const withGain = (metric: Metric, baseline: number | undefined, facts: Facts) =>
    recordingWith({ ...facts, gain: { metric, mechanism: 'X', baseline } });
  const aware = (dead: number): Facts => ({ down: [7], frames: { 3: { opinions: [{ dead }] } } });
  const missing = (susceptible: number): Facts => ({
    scenario: { nodes: 100 },
    frames: { 5: { knowing: 100 - susceptible, susceptible } },
  });

  test.each<[Metric, number, string, boolean, Facts]>([
    ['awareness', 0, 'all 7 live nodes knew about the crash by round 3.', false, aware(7)],
    ['awareness', 0, '6 of 7 live nodes knew about the crash by round 3. The news is a rumor', true, aware(6)],
    ['messages', 200, '10 of 100 nodes never heard the rumor.', false, missing(10)],
    ['messages', 200, '11 of 100 nodes never heard the rumor. A rumor usually', true, missing(11)],
    ['accused', 30, 'only 12 nodes were. A few mistakes', false, { frames: { 5: { everFalselyDead: 12 } } }],
    ['accused', 30, 'only 13 nodes were. That is unusually many', true, { frames: { 5: { everFalselyDead: 13 } } }],
    [
      'falsePositives',
      32,
      'no node considered a live peer dead from round 4 on.',
      false,
      { frames: { 1: { falsePositives: 32 }, 4: { falsePositives: 0 } } },
    ],
    [
      'falsePositives',
      32,
      '2 live nodes were still considered dead by a peer.',
      true,
      { frames: { 1: { falsePositives: 3, falselyDead: 2 } } },
    ],
  ])('in %s, against %i before, says %j, which is unusual: %s', (metric, baseline, text, isUnusual, facts) => {
    const gain = concludeGain(withGain(metric, baseline, facts))!;
    expect([`${gain.sentence} ${gain.detail}`, gain.isUnusual]).toEqual([expect.stringContaining(text), isUnusual]);
  });

  test('is compared with the previous step only if there is one', () => {
    expect(comparedFigures(withGain('awareness', 0, aware(6)))?.figures).toEqual([
      { label: 'without X', count: 0 },
      { label: 'with X', count: 6 },
    ]);
    expect(comparedFigures(withGain('awareness', 0, aware(3)))).toBeUndefined();
    expect(comparedFigures(withGain('awareness', undefined, aware(6)))).toBeUndefined();
  });

  test("in traffic is measured by the last round's pushes and replies, while the rumor is hot", () => {
    const frames = { 5: { spreading: 8, now: { sent: 16, others: 15 } } };
    expect([figureOf('messages', recordingWith({ frames })), figureOf('messages', recordingWith({}))]).toEqual([31, 0]);
  });

  test('in reach is called unlucky only if every node that knew the rumor pushed it', () => {
    // Eight nodes need about log2(8) + ln(8) = 5.1 rounds.
    const isUnlucky = (round: number, sent: number) => {
      const frames = { 0: { knowing: 2, now: { sent } }, [round]: { knowing: 8, susceptible: 0 } };
      return concludeGain(withGain('reach', 0, { scenario: { rounds: 20 }, frames }))!.isUnusual;
    };
    expect([isUnlucky(6, 2), isUnlucky(12, 2), isUnlucky(12, 1)]).toEqual([false, true, false]);
  });
});

test.each<[Metric, string | undefined, Facts]>([
  ['messages', 'The rumor never cools.', { frames: { 5: { holders: [8], latest: 0, fresh: 1, infective: 1 } } }],
  ['accused', undefined, { frames: { 5: { everFalselyDead: 3 } } }],
  ['accused', '4 live nodes are declared dead.', { frames: { 5: { everFalselyDead: 4 } } }],
  ['awareness', undefined, { ...doubted(6), down: [5], followed: [5] }],
  ['awareness', '2 nodes miss a crash.', { ...doubted(5), down: [5], followed: [5] }],
  ['falsePositives', 'The write never reaches every node.', doubted(1)],
  ['falsePositives', '2 live nodes stay declared dead.', doubted(1, 1)],
])('among eight nodes, the harm to %s is %j', (metric, harm, facts) => {
  expect(harmIn(recordingWith(facts), metric)).toBe(harm);
});
