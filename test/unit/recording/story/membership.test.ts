import { expect, test } from 'vitest';
import { BELIEF_CODES } from '../../../../src/recording/recording.ts';
import { membershipMoments, membershipSymptoms } from '../../../../src/recording/story/membership.ts';
import { flight, halves, recordingWith, told, type Facts } from './literal-recording.ts';

const { alive, suspect, dead } = BELIEF_CODES;
const SUSPICION = ['probes', 'suspicion'] as const;

const storyWith = (facts: Facts) => told(membershipMoments(recordingWith(facts)));
const belief = (round: number, node: number, value: number, about: number, fields = {}) => ({
  round,
  node,
  value,
  about,
  ...fields,
});
/** A message of probe 7, as the recording keeps it for the doubt that the probe caused. */
const kept = (type: string, from: number, to: number, fate = 'arrives') =>
  ({ from, to, fate, message: { type, seq: 7, target: 3 } }) as never;
const ofProbe = (origin: number, seq = 7) => ({ probe: { origin, seq, target: 3 } });
const teaches = (about: number, value: number) => ({ news: [{ about, belief: value }] });

test('step 05 shows a routine probe, then the messages of the one that failed, and then its news', () => {
  const unrelated = [flight('ping', 2, 3, ofProbe(2)), flight('ping', 1, 3, ofProbe(0, 6))];
  const probe = [
    flight('ping', 0, 3, ofProbe(0)),
    flight('ping-req', 0, 5, ofProbe(0)),
    flight('ping', 5, 3, ofProbe(0)),
  ];
  const pushes = [1, 2].map((to) => flight('push', 0, to, teaches(3, dead)));
  expect(
    storyWith({
      down: [3],
      followed: [3],
      changes: [belief(3, 0, dead, 3), belief(3, 1, dead, 3, { from: 0, at: 50 })],
      probes: new Map([[0, [kept('ping', 0, 3, 'lost'), kept('ping-req', 0, 5)]]]),
      flights: {
        1: [flight('ping', 2, 4), flight('ping', 1, 4), flight('ack', 4, 1, ofProbe(1))],
        2: [...unrelated, ...probe],
        3: [...pushes, flight('push', 0, 6), flight('push', 7, 4, teaches(3, dead))],
      },
    }).filter((sentence, index, all) => all.indexOf(sentence) === index),
  ).toEqual([
    expect.stringMatching(/^Node 1 pings node 4, and gets an ack .* \(probe 1→4\) \(probe 4→1\)$/),
    'Node 0 pings node 3, and gets no ack. (probe 0→3)',
    expect.stringMatching(/^Node 0 asks node 5 to ping node 3 for it.* \(indirect 0→5\) \(indirect 5→3\)$/),
    'No ack has arrived, so node 0 declares node 3 dead.',
    'The news spreads as a rumor: node 0 tells nodes 1 and 2. (aware 0→1) (aware 0→2)',
  ]);
});

test.each([
  ['lost', ['Node 0 pings node 3, but the ack is lost.', 'No ack has arrived, so node 0 suspects node 3.']],
  ['leaves', ['The ack to its ping is late, so node 0 suspects node 3.']],
  ['arrives', ['Node 0 pings node 3, and gets an ack.', 'Despite an ack, node 0 suspects node 3.']],
])("the slow node's suspicion is told, and not a bystander's, when its ack %s", (fate, sentences) => {
  const story = storyWith({
    features: SUSPICION,
    followed: [3],
    changes: [belief(2, 1, suspect, 2), belief(2, 4, suspect, 3, { from: 5 }), belief(3, 0, suspect, 3)],
    probes: new Map([[2, [kept('ping', 0, 3), kept('ack', 3, 0, fate)]]]),
  });
  expect(story.map((sentence) => sentence.split(' A suspect')[0])).toEqual(sentences);
});

test('a refutation is told from the message that caused it to the first node that it then convinces', () => {
  const others = [flight('push', 1, 2, teaches(3, alive)), flight('push', 1, 3, teaches(2, alive))];
  const story = storyWith({
    features: SUSPICION,
    followed: [3],
    refutations: [
      { round: 1, node: 2, incarnation: 9 },
      { round: 3, node: 3, incarnation: 2, accusation: 'suspect' },
    ],
    changes: [
      belief(2, 1, alive, 3, { from: 3, at: 900 }),
      belief(3, 0, suspect, 3),
      belief(3, 2, alive, 3, { from: 1, at: 50 }),
      belief(3, 4, alive, 3, { at: 200 }),
      belief(3, 5, alive, 2, { from: 1, at: 200 }),
      belief(3, 7, suspect, 3, { from: 0, at: 200 }),
      belief(3, 6, alive, 3, { from: 3, at: 300 }),
    ],
    flights: { 3: [...others, flight('ping', 0, 3, { ...teaches(3, alive), arrive: 100 })] },
  });
  expect(story.slice(1)).toEqual([
    expect.stringMatching(/^Node 3 hears that it is suspected, and refutes it\..* to 2 .*\(suspect 0→3\)$/),
    'The refutation spreads: node 6 considers node 3 alive again.',
  ]);
});

test('a slow node is said to accuse only a healthy node whose ack was late', () => {
  const late = (from: number, to: number) => [kept('ack', from, to, 'leaves')];
  const story = storyWith({
    features: SUSPICION,
    followed: [3],
    faulty: [3, 4],
    down: [5],
    changes: [belief(2, 0, suspect, 1), ...[4, 5, 6, 7].map((about) => belief(2, 3, suspect, about))],
    probes: new Map([late(1, 0), late(4, 3), late(5, 3), [], late(7, 3)].entries()),
  });
  expect(story).toEqual(['Acks also reach node 3 too late, so it suspects healthy node 7.']);
});

const deaf = { type: 'link', from: [3], to: [0], loss: 1, at: 1, oneWay: true } as const;

test.each([
  ['early', [], 'it does not wait for the timeout of its latest suspicion'],
  ['ignored', [], 'it has received a refutation, but disregards it'],
  ['unrefuted', [], 'node 3 has not refuted this suspicion'],
  ['spreading', [], 'the refutation has reached 5 of 8 nodes, and is still on its way'],
  ['cooled', [], 'the refutation reached 5 of 8 nodes, but cooled before it got to node 0'],
  ['cooled', [deaf], 'node 3 has refuted, but cannot reach node 0'],
] as const)('a false death with the cause "%s" (%#) says why', (cause, faults, reason) => {
  const story = storyWith({
    features: SUSPICION,
    scenario: { faults },
    changes: [belief(2, 1, dead, 3), belief(4, 0, dead, 2), belief(4, 0, dead, 3)],
    falseDeaths: [{ round: 4, node: 0, peer: 3, cause, informed: 5 }],
  });
  expect([...new Set(story)]).toEqual([
    'Node 1 wrongly declares node 3 dead.',
    `Node 0 wrongly declares node 3 dead: ${reason}.`,
  ]);
});

test('with two crashes, the detection of each is told', () => {
  const changes = [belief(3, 0, dead, 3), belief(4, 1, dead, 3), belief(4, 2, dead, 5)];
  expect([...new Set(storyWith({ down: [3, 5], followed: [3, 5], changes }))]).toEqual([
    'Node 0 declares node 3 dead.',
    'Node 2 declares node 5 dead.',
  ]);
});

test('in a partition, the story follows a node in the middle of its side', () => {
  const changes = [belief(2, 0, suspect, 4), belief(2, 1, suspect, 5), belief(4, 0, dead, 4), belief(4, 2, dead, 6)];
  expect(storyWith({ features: SUSPICION, scenario: { faults: [halves(1)] }, changes })).toEqual([
    expect.stringContaining('Node 1 suspects node 5.'),
    'Node 2 wrongly declares node 6 dead.',
  ]);
});

test('after a heal, the story tells the first neighbor that is given up, and the first sync that is refuted', () => {
  const accusation = (type: string, to: number) =>
    flight(type, 5, to, { ...teaches(to, alive), depart: 50, arrive: 100 });
  const story = storyWith({
    features: [...SUSPICION, 'sync'],
    scenario: { faults: [halves(1, 3)] },
    frames: { 2: { falsePositives: 32 }, 4: { falsePositives: 33 } },
    changes: [
      belief(2, 2, dead, 5),
      belief(2, 1, dead, 0, { from: 4 }),
      belief(3, 2, dead, 0, { from: 4 }),
      belief(4, 3, dead, 0, { from: 1 }),
      belief(4, 3, dead, 6, { from: 4 }),
      belief(4, 3, suspect, 2, { from: 4 }),
      belief(4, 0, dead, 1, { from: 7 }),
    ],
    refutations: [2, 3, 4].map((round) => ({ round, node: round - 2, incarnation: 1, accusation: 'dead' })),
    flights: {
      3: [accusation('push', 1)],
      4: [flight('ping', 5, 2), flight('digest', 2, 6), flight('digest', 2, 5), accusation('delta', 2)],
    },
  });
  expect(story).toEqual([
    expect.stringContaining('The other side tells node 0 that its neighbor, node 1, is dead.'),
    expect.stringMatching(/^Node 2 syncs with node 5, which it considers dead\..*\(sync 2→5\)$/),
    expect.stringMatching(/^Node 2 hears that it was declared dead, and refutes it\..*\(aware 5→2\)$/),
  ]);
});

test('an incident tells only when the first suspicion and the first false death appear', () => {
  const frames = { 1: { opinions: [{ suspect: 0 }] }, 2: { opinions: [{ suspect: 1 }] }, 4: { everFalselyDead: 1 } };
  expect(membershipSymptoms(recordingWith({ frames })).map((moment) => moment?.round)).toEqual([2, 4]);
});
