import { expect, test, vi } from 'vitest';
import { simulatedNode } from '../../player/model/standalone.ts';
import { createNode as step04 } from '../../../../solutions/04-rumor-decay/rumor-decay.ts';
import { isWithheld } from '../../../publishing/handout/handout.ts';
import { readText, STANDALONE } from '../../../../src/course/content/material.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { DEFAULT_KEY, defineScenario } from '../../../../src/sim/scenario.ts';
import { simulate } from '../../../../src/sim/simulate.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';

// Importing the file runs its driver.
const printed: string[] = [];
const log = vi.spyOn(console, 'log').mockImplementation((line) => printed.push(line));
const standalone = await import('../../../../solutions/rumor-mongering.ts');
log.mockRestore();

const NODES = 500;
const SEEDS = 20;

function meanResidue(createNode: CreateNode, fanout: number, k: number): number {
  let missed = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { nodes } = simulate(defineScenario({ nodes: NODES, rounds: 30, fanout, k, seed }), createNode);
    missed += nodes.filter((node) => node.read(DEFAULT_KEY) === undefined).length;
  }
  return missed / (NODES * SEEDS);
}

// Step 04 counts every push of the round in which a peer learns a rumor as useful, and this file only the first. So
// rumors cool a little sooner here.
test.each([
  [1, 1],
  [1, 2],
  [1, 3],
  [2, 2],
])('with fanout %i and k = %i, the residue is at most 4 percentage points above step 04', (fanout, k) => {
  const excess = meanResidue(simulatedNode(standalone), fanout, k) - meanResidue(step04 as CreateNode, fanout, k);
  expect(excess).toBeGreaterThan(0);
  expect(excess).toBeLessThan(0.04);
});

test('the driver prints the spread per round, and stops when the rumor has cooled', () => {
  const reached = printed.map((line) => Number(/^round +\d+ .* (\d+) of 1000 reached$/.exec(line)![1]));
  expect(reached.slice(0, 3)).toEqual([3, 9, 27]);
  expect(reached.at(-1)).toBeGreaterThan(950);
});

const update = (version: number, writer: number) => ({ key: 'x', value: `${version} ${writer}`, version, writer });
const nodeWith = (fanout: number, k: number) => {
  let draws = 0;
  return standalone.createNode([7, 8], { fanout, k, randomInt: (below) => (draws++ >> 1) % below });
};

test('merge compares the version, then the writer, and only the winner stays hot', () => {
  const node = nodeWith(1, 1);
  const arrivals = [update(1, 5), update(1, 5), update(1, 4), update(1, 6), update(2, 0), update(1, 9)];
  expect(arrivals.map(node.merge)).toEqual([true, false, false, true, true, false]);
  node.decay(arrivals[0]!, false);
  expect([...node.hot.keys()]).toEqual([update(2, 0)]);
});

test('a rumor cools after k redundant pushes in a row, and stays in the store', () => {
  const node = nodeWith(1, 2);
  const rumor = update(1, 0);
  node.merge(rumor);
  for (const wasNew of [false, true, false]) node.decay(rumor, wasNew);
  expect(node.hot.size).toBe(1);
  node.decay(rumor, false);
  expect([node.hot.size, node.store.get('x')]).toEqual([0, rumor]);
});

test('a fanout larger than the cluster reaches each peer once', () => {
  const node = nodeWith(5, 1);
  const peers: number[] = [];
  node.merge(update(1, 0));
  node.push((peer) => peers.push(peer));
  expect(peers).toEqual([7, 8]);
});

test('the file imports nothing, and students get it with the solution for step 04', () => {
  expect(readText(ROOT, STANDALONE.file)).not.toMatch(/\b(import|require)\b/);
  expect(
    [0, 3, 4].map((released) => isWithheld(STANDALONE.file, { released: releasedUpTo(released), isCourse: true })),
  ).toEqual([true, true, false]);
});
