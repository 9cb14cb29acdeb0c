import { expect, test } from 'vitest';
import { createNode as createMergeNode } from '../../../solutions/03-merge/merge.ts';
import { createNode } from '../../../solutions/07-anti-entropy/anti-entropy.ts';
import type { TraceEvent } from '../../../src/host/node/trace.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { simulate, Simulation } from '../../../src/sim/simulate.ts';
import { createCluster, createRandom, driveNode, forEachSeed, type Cluster } from '../../support/simulation.ts';
import { Script } from '../../support/simulation/script.ts';

test('a run that is scripted round by round has the same trace as its replay', () => {
  forEachSeed(20, (seed) => {
    const random = createRandom();
    const script = new Script();
    const actions = [
      () => script.write(random.int(4), 'color', String(random.int(100)), undefined),
      () => script.changeNode('crash', random.int(4)),
      () => script.changeNode('restart', random.int(4)),
      () => script.changeLinks('partition', { from: [random.int(2)], to: [2, 3], loss: 1 }),
      () => script.changeLinks('loss', { from: [random.int(4)], to: 'all', loss: random.next() }),
      () => script.changeLinks('latency', { from: 'all', to: 'all', latency: 1 + random.int(1500) }),
      () => script.heal(),
    ];
    const scenario = defineScenario({ nodes: 4, rounds: 15, seed, latency: [20, 200], writes: [] });
    const live: TraceEvent[] = [];
    const simulation = new Simulation(scenario, createNode, (event) => live.push(event));
    while (simulation.round < scenario.rounds) {
      simulation.reschedule(script.takeRound());
      simulation.playRound();
      for (let count = random.int(4); count > 0; count--) actions[random.int(actions.length)]!();
    }
    const replayed: TraceEvent[] = [];
    simulate(defineScenario({ ...scenario, ...script.history() }), createNode, (event) => replayed.push(event));
    expect(replayed).toEqual(live);
  });
});

test('a round is given only its own writes and the active faults, however long the run', () => {
  const script = new Script();
  for (let round = 1; round <= 100; round++) {
    script.write(0, 'color', 'red', undefined);
    script.changeLinks('loss', { from: 'all', to: 'all', loss: 0.1 });
    expect(script.takeRound()).toMatchObject({ writes: [{ round, version: round }], faults: [{ at: round }] });
  }
});

test('packet loss does not reopen a partition, and heal ends both', () => {
  const cluster = createCluster(createMergeNode, { nodes: 2 });
  cluster.partition([0], [1]);
  cluster.setLoss(0.1);
  cluster.write(0, 'color', 'red');
  cluster.run(10);
  expect(cluster.values('color')).toEqual(['red', undefined]);
  expect(cluster.messages({ from: 0, after: 8 }).map(({ round }) => round)).toEqual([9, 10]);
  cluster.heal();
  cluster.run(1);
  expect(cluster.values('color')).toEqual(['red']);
});

test('a recovered node has its state, and a restarted one does not', () => {
  const cluster = createCluster(createMergeNode, { loss: 1 });
  cluster.write(0, 'color', 'red');
  cluster.write(0, 'color', 'blue');
  cluster.run(1);
  cluster.crash(0);
  cluster.run(1);
  cluster.recover(0);
  cluster.run(1);
  expect(cluster.read(0, 'color')).toBe('blue');
  cluster.restart(0);
  cluster.run(1);
  expect(cluster.read(0, 'color')).toBeUndefined();
});

test('clusters inside forEachSeed use its seed', () => {
  function traffic(options = {}): string {
    const cluster = createCluster(createNode, options);
    cluster.run(3);
    return JSON.stringify(cluster.messages());
  }
  const runs: string[] = [];
  forEachSeed(2, () => runs.push(traffic()));
  expect(runs).toEqual([traffic(), traffic({ seed: 2 })]);
  expect(runs[0]).not.toBe(runs[1]);
});

test.each<[string, (cluster: Cluster) => unknown]>([
  ['crash: node is 6; expected an integer from 0 to 5', (cluster) => cluster.crash(6)],
  ['run: rounds is 0.5', (cluster) => cluster.run(0.5)],
  ['node 1 is in both groups', (cluster) => cluster.partition([0, 1], [1, 2])],
  ['expected an array of node IDs', (cluster) => cluster.partition(0 as never, [1])],
  ['expected a probability', (cluster) => cluster.setLoss(30)],
  ['node 1 has not crashed', (cluster) => cluster.recover(1)],
  ['node 5 has crashed', (cluster) => cluster.write(5, 'color', 'red')],
  ['call run(1) first', (cluster) => cluster.read(0, 'color')],
  ['call run(1) first', (cluster) => cluster.crash(0)],
  ['has no beliefs', (cluster) => cluster.belief(1, 2)],
  ['unknown field filter.sender', (cluster) => cluster.messages({ sender: 1 } as never)],
  ['unknown field options.size', () => createCluster(createNode, { size: 3 } as never)],
  ['receive: from is 0', () => driveNode(createNode).receive(0, { type: 'push', updates: [] })],
  ['limited to 10000 seeds', () => forEachSeed(1, () => forEachSeed(10_000, () => undefined))],
  ['remove async', () => forEachSeed(1, async () => undefined)],
])('misuse is explained: %s', (message, misuse) => {
  const cluster = createCluster<unknown>(createMergeNode);
  cluster.write(0, 'color', 'red');
  cluster.crash(5);
  expect(() => misuse(cluster)).toThrow(message);
});
