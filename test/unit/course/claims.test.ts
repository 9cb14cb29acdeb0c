import { describe, expect, test } from 'vitest';
import { createNode as push } from '../../../solutions/02-push/push.ts';
import { createNode as merge } from '../../../solutions/03-merge/merge.ts';
import { createNode as probe } from '../../../solutions/05-failure-detection/failure-detection.ts';
import { createNode as suspect } from '../../../solutions/06-suspicion/suspicion.ts';
import { createNode as sync } from '../../../solutions/07-anti-entropy/anti-entropy.ts';
import { isMet, measureRun, observeRun, parseCondition, parseReading } from '../../../src/course/claims/claims.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
import { workloadOf } from '../../../src/sim/clients/workloads.ts';
import { defineScenario, type Scenario } from '../../../src/sim/scenario.ts';

const write = (node: number, value: string, round = 1, key = 'k') => ({ node, value, round, key, version: round });
const cut = (from: number[], to: number[], fields = {}) =>
  ({ type: 'link', from, to, loss: 1, at: 1, ...fields }) as const;

/** Every node pushes to all others, so the figures can be counted by hand. */
function expectFigures(createNode: CreateNode, changes: Partial<Scenario>, expected: Record<string, number | string>) {
  const { nodes = 4 } = changes;
  const scenario = defineScenario({ nodes, fanout: nodes - 1, rounds: 3, writes: [], ...changes });
  const names = Object.keys(expected);
  const figures = measureRun({ step: ALL_STEPS[1]!, scenario, conditions: names.map(parseReading) }, createNode);
  expect(Object.fromEntries(names.map((name, index) => [name, figures[index]]))).toEqual(expected);
}

describe('the measures of', () => {
  test('a rumor count 3 messages in its first round, and 12 in each later one', () => {
    const traffic = { sent: 27, sentPerRound: 12, 'sent@1': 3, 'sent@4': 39, updatesPerNode: 7, syncs: 0 };
    const picks = { 'unpicked@1': 1, fewestPicks: 6, mostPicks: 7 };
    expectFigures(push, { writes: [write(0, 'a')] }, { ...traffic, ...picks, allReached: 1, hot: 4, missed: 0 });
  });

  test('a divided cluster refer to the first key', () => {
    const writes = [write(0, 'a'), write(2, 'b', 2), write(3, 'z', 3, 'other')];
    const values = { values: 'a and b and none', distinctValues: 3, missed: 1, staleReads: 3, allReached: 'never' };
    const faults = [cut([0, 1], [2, 3]), cut([2], [3])];
    expectFigures(merge, { writes, faults }, { ...values, firstWriteHolders: 2, lastWriteHolders: 1, lastChange: 2 });
  });

  test('a crash count from the round after the failed ping', () => {
    const faults = [{ type: 'crash', node: 1, at: 2 }] as const;
    const before = { 'unaware@2': 1, 'allAware@2': 'never', 'firstDetection@2': 'never' };
    expectFigures(probe, { nodes: 2, faults }, { ...before, unaware: 0, allAware: 3, falseDeaths: 0 });
    expectFigures(
      probe,
      { nodes: 2, faults: [...faults, { type: 'recover', node: 1, at: 3 }] },
      { unaware: 0, falseDeaths: 1 },
    );
  });

  test('a partition count each pair, and each healthy node once', () => {
    const pairs = { falsePositives: 8, peakFalsePositives: 8, falsePositivesPerNode: 2 };
    const changes = { rounds: 8, faults: [cut([0, 1], [2, 3])] };
    expectFigures(probe, changes, { ...pairs, falseDeaths: 4, flaps: 4, recentlyDead: 4, 'recentlyDead@30': 0 });
  });

  test('a node that hears nothing name it as the accuser, and leave it out of the flaps', () => {
    const changes = { rounds: 12, faults: [cut([0, 1, 2], [3], { oneWay: true })] };
    expectFigures(suspect, changes, { accusers: '3', flaps: 0, lastFlap: 0 });
  });

  test('traffic are in kB per second and node, with the headers of each datagram', () => {
    const message = { type: 'x'.repeat(1000 - 28 - '{"type":""}'.length) };
    const createNode: CreateNode = ({ id }) => ({
      id,
      handle: ({ type }) => (id === 0 && type === 'round' ? [1, 2].map((to) => ({ type: 'send', to, message })) : []),
      write() {},
      read: () => undefined,
      isHot: () => false,
    });
    expectFigures(createNode, { bandwidth: 10 }, { traffic: 0.5 });
  });

  test('a delete count the nodes that still hold the first write', () => {
    const changes = { writes: [write(0, 'a'), write(0, '', 2)], faults: [cut([0, 1, 2], [3], { at: 2 })] };
    expectFigures(merge, changes, { firstWriteHolders: 1, lastWriteHolders: 3, staleReads: 1 });
  });

  test('an application show five likes for each round on a single replica', () => {
    const scenario = defineScenario({ nodes: 2, rounds: 41, writes: [], faults: [{ type: 'crash', node: 1, at: 1 }] });
    const run = { step: ALL_STEPS[9]!, scenario, conditions: ['shown@2', 'shown'].map(parseReading) };
    expect(measureRun(run, sync, undefined, workloadOf('counter'))).toEqual([10, 200]);
  });

  test('anti-entropy count a digest for each node and interval', () => {
    expectFigures(sync, { rounds: 10, repairEvery: 5 }, { syncs: 8 });
  });
});

test("an incident's evidence covers the whole run, even if its claims end earlier", () => {
  const scenario = defineScenario({ nodes: 2, fanout: 1, rounds: 3, writes: [write(0, 'a')] });
  const run = { step: ALL_STEPS[1]!, scenario, conditions: [parseReading('sent@1')] };
  expect(observeRun(run, push)).toEqual({ figures: [1] });
  expect(observeRun({ ...run, hasEvidence: true }, push)).toMatchObject({
    figures: [1],
    evidence: { counters: [{ sent: 3 }, { sent: 2 }], log: [{ node: 0 }, { node: 1 }] },
  });
  expect(observeRun({ ...run, hasEvidence: true, omitsLog: true }, push).evidence!.log).toEqual([]);
});

test.each([
  ['5..25', [5, 25], [4, 26, 'never']],
  ['..3', [0, 3], [4]],
  ['3..', [3, 1e9], [2]],
  ['7', [7, '7'], [70]],
  ['a and b', ['a and b'], ['a']],
])('"sent = %s" holds for %j, and not for %j', (expected, met, missed) => {
  const condition = parseCondition(`sent = ${expected}`);
  expect([...met, ...missed].filter((figure) => isMet(condition, figure))).toEqual(met);
});
