import { expect, test, vi } from 'vitest';
import { simulatedReliableNode } from '../../player/model/standalone.ts';
import * as reliable from '../../../../solutions/reliable-gossip.ts';
import { readSettings, scenarioOf } from '../../../canvas/run/settings.ts';
import { withoutDriver } from '../../deck/protocol-listing.ts';
import { isWithheld } from '../../../publishing/handout/handout.ts';
import { readText, RELIABLE, STANDALONE } from '../../../../src/course/content/material.ts';
import type { GossipNode } from '../../../../src/gossip/types.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { DEFAULT_KEY, type Fault } from '../../../../src/sim/scenario.ts';
import { simulate } from '../../../../src/sim/simulate.ts';
import { releasedUpTo } from '../../../../src/course/content/released-steps.ts';

const SOURCE = readText(ROOT, RELIABLE.file);
const SEEDS = Array.from({ length: 20 }, (_, index) => index + 1);

// Every run has a fixed number of rounds, and a busy machine could stretch them past any time limit.
vi.setConfig({ testTimeout: 0 });

function run(additions: string[], attributes: Record<string, string | number>, faults: Fault[] = []) {
  const all: typeof attributes = { nodes: 24, rounds: 70, fanout: 3, k: 3, 'repair-every': 5, ...attributes };
  const settings = readSettings({ getAttribute: (name) => all[name]?.toString() ?? null });
  const scenario = scenarioOf({ ...settings, suspicionTimeout: 10_000, faults: [...settings.faults, ...faults] });
  return simulate(scenario, simulatedReliableNode(reliable, additions)).nodes;
}

function deadAt(node: GossipNode): string {
  return [...node.beliefs!].flatMap(([peer, belief]) => (belief === 'dead' ? [peer] : [])).join();
}

test.each([
  { additions: [], converged: 0, detected: 0 },
  { additions: ['sync'], converged: SEEDS.length, detected: 0 },
  { additions: ['sync', 'probes'], converged: SEEDS.length, detected: SEEDS.length },
])(
  'under loss, a partition and a crash, with $additions: $converged runs converge, and $detected detect only the crash',
  ({ additions, ...expected }) => {
    const faults = { loss: 0.1, cut: '12@1-31', kill: '7@5', writes: '1:0:a 1:23:b' };
    const runs = SEEDS.map((seed) => run(additions, { ...faults, seed }).filter(({ id }) => id !== 7));
    expect({
      converged: runs.filter((live) => live.every((node) => node.read(DEFAULT_KEY)?.value === 'b')).length,
      detected: runs.filter((live) => live.every((node) => deadAt(node) === '7')).length,
    }).toEqual(expected);
  },
);

test('proxies keep one broken link from causing a suspicion', () => {
  const nodes = run(['probes'], { nodes: 3 }, [{ type: 'link', from: [0], to: [1], loss: 1, at: 1 }]);
  expect(nodes.flatMap(({ id }) => nodes[2]!.read(`member/${id}`) ?? [])).toEqual([]);
});

test('a suspect refutes in time, and is still alive in that incarnation after the timeout', () => {
  const nodes = run(['probes'], { nodes: 2, kill: '1@2', revive: '1@6' });
  expect(nodes[0]!.read('member/1')).toMatchObject({ value: 'alive', version: 4 });
});

test('a dead node that restarts empty rejoins and catches up', () => {
  const outage = { nodes: 3, kill: '2@3', writes: '1:0:a 25:1:b' };
  expect(deadAt(run(['sync', 'probes'], { ...outage, rounds: 29 })[0]!)).toBe('2');
  const nodes = run(['sync', 'probes'], { ...outage, restart: '2@30' });
  expect(nodes.map(deadAt)).toEqual(['', '', '']);
  expect(nodes[2]!.read(DEFAULT_KEY)?.value).toBe('b');
});

test('pickPeers, merge, isNewer and decay are those of rumor-mongering.ts', () => {
  for (const pattern of [/function pickPeers[^]*?^ {2}\}/m, /function merge[^]*function decay[^]*?^ {2}\}/m]) {
    expect(SOURCE).toContain(pattern.exec(readText(ROOT, STANDALONE.file))![0]);
  }
});

test('only the UDP driver uses a clock or global randomness', () => {
  expect(withoutDriver(SOURCE)).not.toMatch(/\b(Date|performance|crypto|setTimeout|setInterval|Math\.random)\b/);
});

test('students get the file with the solution for step 07', () => {
  expect(
    [0, 6, 7].map((released) => isWithheld(RELIABLE.file, { released: releasedUpTo(released), isCourse: true })),
  ).toEqual([true, true, false]);
});

test('an unknown addition is refused', () => {
  expect(() => simulatedReliableNode(reliable, ['pull'])).toThrow('expected sync, probes or both');
});
