/** In these clusters, every node pushes to all others, so each sentence can be worked out by hand. */
import { describe, expect, test } from 'vitest';
import type { Metric } from '../../../../src/recording/recording.ts';
import { concludeGain } from '../../../../src/recording/story/gain.ts';
import { factsOf } from '../../../../src/recording/story/facts.ts';
import { harmIn } from '../../../../src/recording/story/harm.ts';
import { storyOf } from '../../../../src/recording/story/story.ts';
import { DEFAULT_KEY, type Fault, type Scenario } from '../../../../src/sim/scenario.ts';
import { runOf } from '../step-runs.ts';

const write = (node: number, value: string, round = 1, version = round) => ({
  key: DEFAULT_KEY,
  node,
  value,
  round,
  version,
});
const link = (from: number[] | 'all', to: number[] | 'all', fields = {}): Fault => ({
  type: 'link',
  from,
  to,
  loss: 1,
  at: 1,
  ...fields,
});
const halves = (fields = {}) => link([0, 1], [2, 3], fields);
const fault = (type: 'crash' | 'recover' | 'restart' | 'forget', node: number, at: number): Fault => ({
  type,
  node,
  at,
});

function run(step: number, changes: Partial<Scenario>) {
  const { nodes = 4 } = changes;
  const writes = step === 5 || step === 6 ? [] : [write(0, 'a')];
  return runOf(step, { nodes, fanout: nodes - 1, rounds: 12, latency: 50, loss: 0, writes, faults: [], ...changes });
}

async function sentencesOf(step: number, changes: Partial<Scenario>): Promise<string> {
  return storyOf(await run(step, changes))
    .moments.map(({ sentence }) => sentence)
    .join('\n');
}

describe('a fault is told', () => {
  const brief = { at: 2, until: 3 };
  const slow = { at: 2, loss: undefined, latency: 700 };

  test.each<[string, Fault[]]>([
    [
      'A partition cuts node 1 off from the others.\nThe partition heals, so messages can cross again.',
      [link([1], 'all', brief)],
    ],
    ['A partition splits the network: 2 nodes cannot reach the other 4 nodes.', [link('all', [0, 1])]],
    [
      'A one-way partition begins: nodes 0 and 1 cannot reach nodes 2 to 5.',
      [link([0, 1], [2, 3, 4, 5], { oneWay: true })],
    ],
    ['One partition ends, but the network is still split.', [link([1], 'all', brief), link([2], 'all')]],
    ['The network now drops 25% of messages.\nThe network fault ends.', [link('all', 'all', { ...brief, loss: 0.25 })]],
    ['The network now drops 50% of messages between node 1 and the rest.', [link([1], 'all', { loss: 0.5 })]],
    ['Node 1 becomes slow: its messages now take 700 ms each way.', [link([1], 'all', slow)]],
    ['Messages from node 1 to the rest now take 700 ms.', [link([1], 'all', { ...slow, oneWay: true })]],
    ['Messages between node 0 and 3 others and node 5 now take 700 ms.', [link([4, 0, 1, 2], [5], slow)]],
    [
      'Nodes 1 and 2 crash.\nNode 2 comes back with its old state.\nNode 3 restarts with empty state.',
      [
        fault('crash', 1, 2),
        fault('crash', 2, 2),
        fault('recover', 2, 3),
        fault('recover', 4, 3),
        fault('restart', 3, 4),
      ],
    ],
  ])('%j', async (expected, faults) => {
    expect(await sentencesOf(2, { nodes: 6, writes: [write(0, 'a', 6)], faults })).toContain(expected);
  });
});

describe('a moment of', () => {
  const rivals = [write(0, 'a'), write(1, 'b')];
  const deleted = [write(0, 'a'), write(0, '', 3)];

  test.each<[number, string, Partial<Scenario>]>([
    [2, 'A client starts a rumor on node 0, which pushes it to nodes', {}],
    [2, 'It is version 1, written by node 0 (v1 by 0).', {}],
    [2, "Node 0's push to node 1 is lost on a dead link.", { faults: [link([0], [1])] }],
    [2, "Node 0's push to node 1 stops at the partition.", { faults: [link([1], 'all')] }],
    [2, "Node 0's push to node 1 is lost, because that node is down.", { faults: [fault('crash', 1, 1)] }],
    [2, 'Node 1 now spreads the rumor too, and tells node 2.', { nodes: 3, faults: [link([0], [2])] }],
    [2, 'Node 1 tells node 2, the last live node to hear the rumor.', { faults: [link([0, 3], [2])] }],
    [2, 'After 1 round, the rumor has reached 2 of 4 nodes.', { faults: [halves()] }],
    [
      2,
      'A push carries the rumor to the other side, from node 0 to node 1.',
      { nodes: 2, faults: [link([0], [1], { until: 3 })] },
    ],
    [
      4,
      'Node 0 pushes to node 1, which already knows, so the push is redundant. Node 1 sends a reply',
      { nodes: 2, k: 3 },
    ],
    [4, 'After 3 redundant pushes in a row, the rumor cools on node 0', { nodes: 2, k: 3 }],
    [3, 'Two clients set the same key at once: "a" on node 0, and "b" on node 1.', { writes: rivals }],
    [3, 'Clients write to the same key on nodes 0, 1 and 2.', { writes: [...rivals, write(2, 'c')] }],
    [
      3,
      'Their version numbers tie, and "b" was written on the node with the higher ID.',
      { writes: rivals, faults: [link([0], 'all', { until: 3 })] },
    ],
    [
      3,
      'Node 1 gets "a", but keeps "b".',
      { nodes: 2, writes: rivals, faults: [link([1], [0], { oneWay: true }), link([0], [1], { until: 3 })] },
    ],
    [
      3,
      'Node 1 replaces "b" with "a". Of the two, "a" has the higher version number.',
      {
        writes: [write(0, 'a', 1, 2), write(1, 'b')],
        faults: [link([1], 'all', { until: 3 }), link([1], [0], { oneWay: true }), link([1], [3])],
      },
    ],
    [3, 'Now 3 of 4 live nodes hold "b".', { writes: rivals, faults: [link([0], 'all')] }],
    [
      3,
      'A client writes a tombstone on node 0, which pushes it to node 1. A tombstone is an update',
      { nodes: 2, writes: deleted },
    ],
    [
      7,
      'A client deletes the key on node 1, which simply removes it.\n' +
        'Node 0 holds the deleted "a", and node 1 takes it back.',
      { nodes: 2, faults: [fault('forget', 1, 3)] },
    ],
    [5, 'and gets an ack (a reply) that shows it is alive.', { nodes: 2 }],
    [
      5,
      'Node 1 crashes. No other node knows that yet.\n' +
        'Node 0 pings node 1, and gets no ack.\nNo ack has arrived, so node 0 declares node 1 dead.',
      { nodes: 2, faults: [fault('crash', 1, 3)] },
    ],
    [
      5,
      'Node 0 pings node 1, but the ack is lost.\n' + 'No ack has arrived, so node 0 wrongly declares node 1 dead.',
      { nodes: 2, faults: [link([1], [0], { oneWay: true, at: 3 })] },
    ],
    [
      6,
      'No ack has arrived, so node 0 suspects node 1. A suspect can refute',
      { nodes: 2, faults: [fault('crash', 1, 3)] },
    ],
    [
      6,
      'After 2.5 rounds of suspicion, node 0 declares node 1 dead.',
      { nodes: 2, suspicionTimeout: 2500, faults: [fault('crash', 1, 3)] },
    ],
  ])('step %i says %j', async (step, expected, changes) => {
    expect(await sentencesOf(step, changes)).toContain(expected);
  });
});

describe('the ending of', () => {
  const rivals = [write(0, 'a'), write(3, 'b')];

  test.each<[number, string, Partial<Scenario>]>([
    [2, 'All 4 live nodes know the rumor after 1 round. 4 nodes are still spreading it.', {}],
    [
      2,
      'All 3 live nodes know the rumor by round 2. 3 nodes are still spreading it.',
      { writes: [write(0, 'a', 2)], faults: [fault('crash', 1, 1)] },
    ],
    [2, 'The run ends with the rumor on 2 of 4 nodes, and the network still partitioned.', { faults: [halves()] }],
    [2, 'In the end, no live node has the rumor.', { faults: [link([0], 'all'), fault('crash', 0, 2)] }],
    [2, 'The rumor stalls: it reaches only 1 of 4 nodes.', { loss: 1 }],
    [4, 'All 4 live nodes know the rumor after 1 round.', {}],
    [
      4,
      'The rumor reached 2 of 4 nodes before they all stopped spreading it. It missed 2 nodes.',
      { k: 2, faults: [halves({ until: 9 }), fault('recover', 0, 10)] },
    ],
    [
      4,
      'The run ends with the rumor on 3 of 4 nodes. Of the others, 1 node had it, but lost it.',
      { k: 2, faults: [fault('restart', 1, 9)] },
    ],
    [3, 'The nodes end up agreeing: every live node holds "b".', { writes: rivals }],
    [
      3,
      'The nodes still disagree: 3 nodes hold "a", and 1 node holds "b".',
      { writes: rivals, faults: [link([3], 'all')] },
    ],
    [
      3,
      'The nodes still disagree: 3 nodes hold "b", and 1 node holds nothing.',
      { writes: rivals, faults: [link([1], 'all')] },
    ],
    [
      3,
      'The nodes still disagree: they hold 3 different values, and 1 node holds nothing.',
      { writes: [...rivals, write(1, 'c')], loss: 1 },
    ],
    [
      3,
      'The nodes end up agreeing: every live node holds "a". The write of "b" was lost.',
      { writes: rivals, faults: [link([3], 'all'), fault('crash', 3, 2)] },
    ],
    [3, 'In the end, no live node holds a value for the key.', { writes: [write(0, 'a'), write(0, '', 3)] }],
    [5, 'No live node was declared dead.', {}],
    [5, 'Every node is down.', { nodes: 2, faults: [fault('crash', 0, 2), fault('crash', 1, 2)] }],
    [5, 'Node 1 is down, but no live node considers it dead yet.', { faults: [fault('crash', 1, 12)] }],
    [5, 'Node 1 restarted in round 3, and no live node was declared dead.', { faults: [fault('restart', 1, 3)] }],
    [5, 'The cluster is partitioned: each side considers the other dead.', { faults: [halves()] }],
    [
      5,
      'The cluster stays split: each side considers the other dead.',
      { rounds: 20, faults: [halves({ until: 12 })] },
    ],
    [
      6,
      'Node 1 is back after its crash, and no live node considers it dead.',
      { suspicionTimeout: 6000, faults: [fault('crash', 1, 2), fault('recover', 1, 3)] },
    ],
  ])('step %i is %j', async (step, expected, changes) => {
    expect(storyOf(await run(step, changes)).ending).toBe(expected);
  });

  test('a crash is the round in which the last node found out', async () => {
    // The ping of round 3 fails, which node 0 concludes as round 4 begins.
    const { ending } = storyOf(await run(5, { nodes: 2, faults: [fault('crash', 1, 3)] }));
    expect(ending).toMatch(/^By round 4, .* that node 1 is dead\.$/);
  });
});

test.each<[string, boolean, number, Partial<Scenario>]>([
  ['a rumor that is still spreading', true, 2, { nodes: 40, fanout: 1, rounds: 2 }],
  [
    'a value that is still replacing another',
    true,
    3,
    { nodes: 40, fanout: 1, rounds: 6, writes: [write(0, 'a'), write(1, 'b', 4)] },
  ],
  ['a rumor that cooled before a partition healed', false, 4, { k: 2, rounds: 8, faults: [halves({ until: 8 })] }],
  ['a rumor behind a lasting partition', false, 2, { faults: [halves()] }],
  ['a rumor that every node has', false, 2, {}],
])('%s needs more rounds: %s', async (_, expected, step, changes) => {
  expect(factsOf(await run(step, changes)).needsMoreRounds).toBe(expected);
});

describe('the gain in', () => {
  const crash = { nodes: 2, faults: [fault('crash', 1, 3)] };
  const rivals = { writes: [write(0, 'a'), write(3, 'b')] };

  test.each<[Metric, number, number, Partial<Scenario>, string | undefined]>([
    [
      'picks',
      1,
      0,
      { nodes: 5, fanout: 2 },
      'would take 20 messages. With 2 random peers per node, it takes 10 messages.',
    ],
    ['reach', 2, 0, {}, 'With X, the rumor spread from one node to all 4 nodes in 1 round.'],
    ['reach', 2, 0, { faults: [halves()] }, undefined],
    ['values', 3, 2, rivals, 'all 4 nodes agreed on "b". The price is that the write of "a" was silently lost.'],
    ['values', 3, 1, rivals, undefined],
    ['values', 3, 2, { ...rivals, faults: [halves()] }, undefined],
    [
      'messages',
      4,
      12,
      { k: 3 },
      'sent 12 messages in round 12. With it, they stopped after round 2. This rumor reached every node',
    ],
    [
      'messages',
      4,
      12,
      { k: 2, faults: [link([3], 'all')] },
      'but 1 of 4 nodes never heard the rumor. A rumor usually misses fewer nodes.',
    ],
    ['messages', 4, 12, { faults: [halves()] }, undefined],
    ['awareness', 5, 0, crash, 'knew about the crash by round 4.'],
    ['awareness', 5, 1, crash, undefined],
    [
      'accused',
      6,
      3,
      {},
      'Without X, 3 live nodes were wrongly declared dead in 12 rounds. With it, no live node was.',
    ],
    ['accused', 6, 0, {}, undefined],
    ['delivery', 7, 2, {}, 'the rumor reached only 2 of 4 nodes. With it, all 4 nodes had the rumor by round 1.'],
    ['delivery', 7, 4, {}, undefined],
  ])(
    '%s, in step %i and against %i before, is told only if it is one (%#)',
    async (metric, step, baseline, changes, expected) => {
      const gain = concludeGain({
        ...(await run(step, changes)),
        gain: { metric, mechanism: 'X', baseline },
      });
      expect(gain && `${gain.sentence} ${gain.detail}`).toEqual(expected && expect.stringContaining(expected));
    },
  );
});

test.each<[Metric, number, string | undefined, Partial<Scenario>]>([
  ['picks', 1, undefined, {}],
  ['reach', 2, undefined, {}],
  ['reach', 2, 'The rumor is missing on 1 node.', { faults: [link([3], 'all')] }],
  [
    'values',
    3,
    '3 nodes lack the right value.',
    { writes: [write(0, 'a'), write(3, 'b')], faults: [link([3], 'all')] },
  ],
  [
    'values',
    2,
    'The nodes agree on the wrong value.',
    { writes: [write(0, 'a'), write(3, 'b', 4)], faults: [fault('crash', 3, 5)] },
  ],
  ['messages', 4, undefined, { faults: [link([3], 'all')] }],
  ['messages', 4, 'The rumor is missing on 2 nodes.', { faults: [halves()] }],
  ['messages', 2, 'The rumor never cools.', {}],
  ['awareness', 5, undefined, { faults: [fault('crash', 1, 2)] }],
  ['awareness', 5, '3 nodes miss a crash.', { faults: [fault('crash', 1, 12)] }],
  ['accused', 5, '4 live nodes are declared dead.', { faults: [halves()] }],
  ['falsePositives', 7, undefined, {}],
  ['falsePositives', 7, '4 live nodes stay declared dead.', { rounds: 20, faults: [halves()] }],
])('the harm to %s in step %i is %j', async (metric, step, expected, changes) => {
  expect(harmIn(await run(step, changes), metric)).toBe(expected);
});

test.each([
  ['push', 24, false],
  ['push', 25, true],
  ['ping', 144, false],
  ['ping', 145, true],
])('four nodes with 3 peers and 2 proxies that send %s %i times in a round flood: %s', async (kind, count, floods) => {
  const recording = await run(2, { proxies: 2 });
  const frames = recording.frames.map((frame) => ({ ...frame, kinds: [count] }));
  expect(harmIn({ ...recording, kinds: [kind], frames }, undefined) === 'The code floods the network.').toBe(floods);
});
