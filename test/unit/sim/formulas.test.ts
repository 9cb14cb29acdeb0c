import { expect, test } from 'vitest';
import { createNode } from '../../../solutions/02-push/push.ts';
import { Epidemic } from '../../../src/sim/epidemic.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { falseAccusations, repairCurve, roundsToAll } from '../../../src/sim/theory.ts';

test('push reaches 1,024 nodes in about 10 + 6.9 rounds', () => {
  expect(roundsToAll(1024)).toBeCloseTo(16.93);
});

test('at 50% loss, a probe fails three times in four, and one proxy saves one in 16 of those', () => {
  expect([falseAccusations(0.5, 0), falseAccusations(0.5, 1)]).toEqual([3 / 4, 45 / 64]);
});

test('pull squares the share that has missed an update, and push divides a small share by e', () => {
  expect(repairCurve(1000, 0.5, 'pull', 3)).toEqual([1 / 4, 1 / 16, 1 / 256]);
  expect(repairCurve(1e6, 1e-3, 'push', 1)[0]! * 1e3).toBeCloseTo(1 / Math.E);
  expect(repairCurve(1e6, 1e-3, 'both', 1)[0]! * 1e6).toBeCloseTo(1 / Math.E);
});

test("the paper's measures count the nodes that were missed, and the pushes per node", () => {
  // Node 0 pushes to the three others, of which node 3 is down. In round 2, three nodes do so.
  const faults = [{ type: 'crash', node: 3, at: 1 }] as const;
  const epidemic = new Epidemic(defineScenario({ nodes: 4, fanout: 3, rounds: 2, faults }), createNode);
  epidemic.simulation.playRound();
  epidemic.simulation.playRound();
  expect(epidemic.outcome).toMatchObject({ residue: 1 / 4, traffic: 3, lastHeard: 1, rounds: 2 });
});
