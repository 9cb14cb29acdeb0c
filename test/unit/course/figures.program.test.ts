/**
 * The figures that the lessons of steps 05 to 07 name, from the reference, most of them under twenty seeds.
 *
 * The middle one of twenty runs lies between the 3.5 % and the 96.5 % quantile of a single run, except with
 * probability 2·Σ C(20, j)·0.035^j·0.965^(20−j) over j = 10 … 20, which is 7.4e-10, however a figure is
 * distributed. The quantiles below are those of 400 other runs, with the seeds 1000 to 1399.
 *
 * What is said of every run, or of a mean, is what is promised: no bound follows from chance there. How
 * those 400 runs were stands beside it.
 */
import { expect, test } from 'vitest';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import type { Fault, Scenario } from '../../../src/sim/scenario.ts';
import { Simulation } from '../../../src/sim/simulate.ts';
import { periodsToFirstProbe } from '../sim/first-probe-model.ts';
import { createNode as detect } from '../../../solutions/05-failure-detection/failure-detection.ts';
import { createNode as suspect } from '../../../solutions/06-suspicion/suspicion.ts';
import { createNode as repair } from '../../../solutions/07-anti-entropy/anti-entropy.ts';
import { waitBounds } from '../../support/chernoff.ts';
import { numbered } from '../../support/show.ts';
import { playPairs } from '../../support/wrong-pairs.ts';
import type { CreateNode, GossipNode, Message } from '../../../src/gossip/types.ts';

const CODE = { 5: detect, 6: suspect, 7: repair };

/** The wrong pairs at the end of each of twenty runs of a step, in another world. */
function pairs(step: keyof typeof CODE, changes: Partial<Scenario>): number[] {
  const scenario = { ...standardScenario(STEPS[step - 1]!), ...changes };
  return numbered(20).map((seed) => playPairs({ ...scenario, seed }, CODE[step] as CreateNode<Message>).pairs);
}

/** The same of the standard run of step 07, after each of these rounds. */
function pairsAfter(rounds: readonly number[]): ReadonlyMap<number, readonly number[]> {
  const runs = numbered(20).map((seed) => {
    const simulation = new Simulation({ ...standardScenario(STEPS[6]!), rounds: Math.max(...rounds), seed }, repair);
    return new Map(rounds.map((round) => [round, wrongPairs(simulation.run(() => simulation.round === round).nodes)]));
  });
  return new Map(rounds.map((round) => [round, runs.map((run) => run.get(round)!)]));
}

function wrongPairs(nodes: readonly GossipNode[]): number {
  return nodes.reduce((sum, { beliefs }) => sum + [...(beliefs?.values() ?? [])].filter((belief) => belief === 'dead').length, 0);
}

const mean = (figures: readonly number[]): number => figures.reduce((a, b) => a + b, 0) / figures.length;

/** Is the run in the middle, of twenty, between these quantiles of a single run? */
function expectMiddle(figures: readonly number[], least: number, most: number): void {
  const middle = figures.toSorted((a, b) => a - b)[figures.length / 2]!;
  expect(middle).toBeGreaterThanOrEqual(least);
  expect(middle).toBeLessThanOrEqual(most);
}

const SLOW: readonly Fault[] = [{ type: 'link', from: [17], to: 'all', latency: 600, at: 5 }];
const AWAY: readonly Fault[] = [{ type: 'crash', node: 17, at: 5 }, { type: 'recover', node: 17, at: 15 }];

const AGAIN: readonly Fault[] = [{ type: 'crash', node: 17, at: 5 }, { type: 'restart', node: 17, at: 15 }];
const NONE = numbered(20).map(() => 0);

/** In which round somebody first believes node 1 dead, which is so from the start. */
function roundOfVerdict(nodes: number, seed: number): number {
  const faults: readonly Fault[] = [{ type: 'crash', node: 1, at: 1 }];
  const scenario = { ...standardScenario(STEPS[4]!), nodes, rounds: 60, seed, probeOrder: 'random' as const, writes: [], faults };
  const simulation = new Simulation(scenario, detect);
  simulation.run(() => simulation.nodes.some(({ id, beliefs }) => id !== 1 && beliefs?.get(1) === 'dead'));
  return simulation.round;
}

test.each([8, 32])('random targets: somebody probes a dead node as soon as the theory says, among %i nodes', (nodes) => {
  const runs = 400;
  // The verdict falls at the start of the period after the probe.
  const periods = numbered(runs).map((seed) => roundOfVerdict(nodes, seed) - 1);
  const [least, most] = waitBounds(runs, 1 / periodsToFirstProbe(nodes));
  expect(mean(periods)).toBeGreaterThanOrEqual(least);
  expect(mean(periods)).toBeLessThanOrEqual(most);
});

test('one slow node: some 820 wrong pairs in round 40 with step 05, two or three with step 06, none with step 07', () => {
  expectMiddle(pairs(5, { faults: SLOW, rounds: 40 }), 797, 902);
  const suspected = pairs(6, { faults: SLOW, rounds: 40 });
  expectMiddle(suspected, 0, 6);
  // Promised: at most 10. In the mean of the 400 runs 2.6, and never more than 8.
  expect(mean(suspected)).toBeLessThanOrEqual(10);
  expectMiddle(pairs(7, { faults: SLOW, rounds: 40 }), 0, 0);
});

test('a cut of fifteen rounds: it gets worse before it gets better, and is whole again for all by round 45 with step 07, never with step 06', () => {
  const quantiles = [[19, 779, 800], [20, 1236, 1446], [25, 537, 1114], [30, 0, 121], [35, 0, 0]] as const;
  const repaired = pairsAfter([...quantiles.map(([round]) => round), 45]);
  for (const [round, least, most] of quantiles) expectMiddle(repaired.get(round)!, least, most);
  // 400 of the 400 runs were whole by round 40.
  expect(repaired.get(45)).toEqual(NONE);
  const { faults } = STEPS[6]!.run;
  const buried = pairs(6, { faults: faults!, rounds: 45 });
  expectMiddle(buried, 760, 816);
  // None of the 400 had fewer than 739.
  expect(Math.min(...buried)).toBeGreaterThan(500);
});

test('a node that was away: alive again for all with step 07, whether it has kept its state or not; dead for ever with step 05', () => {
  // All 400 by round 25, of either kind.
  for (const faults of [AWAY, AGAIN]) expect(pairs(7, { faults, rounds: 40 })).toEqual(NONE);
  // None of the 400 had fewer than 37 of 39.
  expectMiddle(pairs(5, { faults: AWAY, rounds: 40 }), 38, 39);
});

test('a loss of 10 %: fewer than three wrong pairs in round 60 with steps 06 and 07', () => {
  expectMiddle(pairs(5, { faults: [], loss: 0.1, rounds: 30 }), 122, 433);
  for (const [step, most] of [[6, 4], [7, 1]] as const) {
    const left = pairs(step, { faults: [], loss: 0.1, rounds: 60 });
    expectMiddle(left, 0, most);
    // Promised: fewer than 3. In the mean of the 400 runs 1.0 and 0.2.
    expect(mean(left)).toBeLessThan(3);
  }
});
