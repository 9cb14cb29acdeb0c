import { expect, test } from 'vitest';
import { EvidenceCollector } from '../../../../src/course/incidents/evidence.ts';
import { evidencePage } from '../../../../src/course/incidents/pages.ts';
import { fillIn, keyLines, logLines } from '../../../../src/course/incidents/tables.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';

const update = (key: string, value: string) => ({ key, value, version: 1, writer: 0 });
const sent = (from: number, to: number, message: object, at = 0) => ({ type: 'sent', from, to, message, at });
const delivered = (from: number, to: number, message: object, at = 0) => ({ type: 'delivered', from, to, message, at });
const believes = (node: number, peer: number, belief: string) => ({ type: 'believes', node, peer, belief });

/** Each round has its events, and the value of `k` on each of three nodes at its end. */
function evidenceOf(...rounds: [events: object[], values?: (string | undefined)[]][]) {
  const writes = [{ round: 1, node: 0, key: 'k', value: 'a', version: 1 }];
  const collector = new EvidenceCollector(defineScenario({ nodes: 3, rounds: rounds.length, writes }));
  for (const [index, [events, values = []]] of rounds.entries()) {
    for (const event of [{ type: 'round' }, ...events])
      collector.listen({ round: index + 1, at: 1000 * index, ...event } as never);
    const read = (value?: string) => () => (value === undefined ? undefined : update('k', value));
    collector.endRound(
      index + 1,
      [0, 1, 2].map((node) => ({ read: read(values[node]) }) as never),
    );
  }
  return collector.finish();
}

const textsOf = (lines: string[]) => lines.map((line) => line.split(' s  ')[1]);

test("an ack is timed only for the node's own direct ping", () => {
  const [own, relayed] = [
    { seq: 1, origin: 0 },
    { seq: 2, origin: 2 },
  ];
  const { counters } = evidenceOf([
    [
      sent(0, 1, { type: 'ping', ...own }, 100),
      sent(0, 1, { type: 'ping', ...relayed }, 100),
      delivered(1, 0, { type: 'ack', ...own }, 140),
      delivered(1, 0, { type: 'ack', ...relayed }, 900),
    ],
  ]);
  expect(counters[0]).toMatchObject({ ack: 40, sent: 2, received: 2 });
});

test('the log tells what a node concluded from what it heard, and the overview has only the former', () => {
  const request = { type: 'ping-req', seq: 1, target: 2 };
  const dropped = { type: 'lost', from: 0, reason: 'queue' };
  const evidence = evidenceOf(
    [
      [
        sent(0, 1, request),
        sent(0, 1, request),
        sent(0, 2, { type: 'digest' }),
        dropped,
        dropped,
        { ...dropped, reason: 'loss' },
      ],
    ],
    [
      [
        believes(0, 2, 'suspect'),
        believes(0, 2, 'dead'),
        delivered(0, 1, {}),
        believes(1, 2, 'suspect'),
        believes(1, 2, 'dead'),
      ],
    ],
    [[{ type: 'learned', node: 2, from: 1, update: update('member/2', 'alive') }, believes(1, 2, 'alive')]],
    [[{ type: 'learned', node: 1, from: 2, update: update('member/2', 'alive') }]],
  );
  expect(textsOf(logLines(evidence, 'overview'))).toEqual([
    'node 0: suspects node 2: no ack, direct or indirect',
    'node 0: declares node 2 dead: the suspicion timed out',
    'node 2: refutes a suspicion that it heard from node 1',
  ]);
  expect(textsOf(logLines(evidence, 1))).toEqual([
    'node 1: hears that node 2 is dead',
    'node 1: hears that node 2 is back',
  ]);
  expect(textsOf(logLines(evidence, 0)).slice(0, -2)).toEqual([
    'node 0: ping to node 2 timed out; asks proxies',
    'node 0: starts a sync with node 2',
    'node 0: send queue is full; drops messages',
  ]);
  expect(logLines(evidence, 'all')).toHaveLength(8);
  expect(fillIn('{dropped}, {total suspicions}, {max refutations}, {median sent}, {other}', evidence, 0)).toBe(
    '2, 1, 1, 0, {other}',
  );
});

test('a discarded tombstone is logged, unless a restart lost it', () => {
  const evidence = evidenceOf(
    [[], ['', '', 'a']],
    [[{ type: 'crashed', node: 1 }], ['']],
    [[{ type: 'restarted', node: 1 }]],
  );
  expect(logLines(evidence, 'all')).toEqual([
    '  1.00 s  node 1: stops',
    '  2.00 s  node 1: starts empty',
    '  3.00 s  node 0: discards the tombstone for k',
  ]);
  expect(evidence.counters.map(({ downtime }) => downtime)).toEqual([0, 1, 0]);
});

test('the keys are grouped by what the running nodes hold', () => {
  const learned = { type: 'learned', node: 1, from: 0, update: update('k', 'a') };
  const evidence = evidenceOf([[learned], ['a', 'a']]);
  expect(textsOf(logLines(evidence, 1))).toEqual(['node 1: stores k = "a" (version 1, writer 0) from node 0']);
  expect(keyLines(evidence)).toEqual(['k = "a" (version 1, writer 0) on nodes 0, 1', 'nothing for k on node 2']);
  expect(evidencePage(evidence, 'keys', { node: 2 })).toMatchObject({
    title: 'Keys on node 2 at the end',
    lines: ['nothing for k'],
  });
  expect(evidencePage(evidence, 'logs', { node: 1 }).title).toBe('Log of node 1');
  expect(evidencePage(evidence, 'logs', { isWholeLog: true }).title).toBe('Log of the cluster');
});

test('the counters are sorted, below their medians, without those that are always zero', () => {
  // Each of these messages has 1,000 bytes.
  const message = { text: 'x'.repeat(989) };
  const evidence = evidenceOf(
    [[sent(1, 0, message), sent(1, 0, message), sent(1, 0, message), sent(2, 0, message)]],
    [[]],
  );
  expect(evidencePage(evidence, 'counters', { order: { by: 'sent', isAscending: false } })).toMatchObject({
    title: 'By sent: messages that it sent',
    notes: expect.arrayContaining([expect.stringMatching(/^Zero on every node: .*received/)]),
    table: {
      headings: ['node', 'sent', 'traffic'],
      rows: [
        ['median', '1', '0.5'],
        ['1', '3', '1.5'],
        ['2', '1', '0.5'],
        ['0', '0', '0'],
      ],
    },
  });
  expect(evidencePage(evidence, 'logs')).toMatchObject({
    title: 'Main events on all nodes',
    lines: ['Nothing is logged.'],
  });
});
