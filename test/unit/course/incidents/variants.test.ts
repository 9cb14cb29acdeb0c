import { expect, test } from 'vitest';
import { planRun } from '../../../../src/course/incidents/queries.ts';
import { swapFor, withSwap } from '../../../../src/course/incidents/variants.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';

const incident = {
  diagnosis: { culprit: 3, candidates: [1, 2, 3, 4] },
  briefing: ['Node 3 is slow, node 1 is not, and node 2 has 3 peers.'],
  conditions: [
    { measure: 'accusers', expected: '3' },
    { measure: 'flaps', expected: '3' },
  ],
  hints: [],
  remedies: [],
  explanation: [],
} as never;

test('variant 1 is the incident as written, and the next ones have each other culprit once', () => {
  const culprits = [1, 2, 3, 4, 5].map((variant) => swapFor(incident, variant)?.[1]);
  expect([culprits[0], culprits[4]]).toEqual([undefined, undefined]);
  expect(new Set(culprits.slice(1, 4))).toEqual(new Set([1, 2, 4]));
});

test("a variant renames both nodes in the incident's text and claims, and no other number", () => {
  expect(withSwap(incident, [3, 1])).toMatchObject({
    diagnosis: { culprit: 1 },
    briefing: ['Node 1 is slow, node 3 is not, and node 2 has 3 peers.'],
    conditions: [{ expected: '1' }, { expected: '3' }],
  });
});

const symptom = '7 --slow 3@2:700 --kill 1@5'.split(' ');

test("a variant's faults move with its nodes", () => {
  const { faults } = planRun({ run: symptom, swap: [3, 1], conditions: [] } as never, runForArguments).scenario;
  expect(faults).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ type: 'link', from: [1], to: 'all' }),
      { type: 'crash', node: 3, at: 5 },
    ]),
  );
});

test("a remedy is applied to the node that the learner has named, and the incident's faults stay", () => {
  const query = { run: [...symptom, '--kill', '3@9'], target: { symptom, node: 8 }, conditions: [] };
  const { faults } = planRun(query as never, runForArguments).scenario;
  expect(faults.filter(({ type }) => type === 'crash')).toEqual([
    { type: 'crash', node: 1, at: 5 },
    { type: 'crash', node: 8, at: 9 },
  ]);
});
