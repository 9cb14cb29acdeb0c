import { expect, test } from 'vitest';
import { createNode } from '../../../../solutions/04-rumor-decay/rumor-decay.ts';
import type { Effect, GossipNode } from '../../../../src/gossip/types.ts';
import { Flood } from '../../../../src/runner/jobs/flood.ts';
import { faultOf } from '../../../../src/runner/jobs/guard.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { Simulation } from '../../../../src/sim/simulate.ts';
import { NODE } from '../../../../src/runner/jobs/node-runtime.ts';

test('stops a message storm before it exhausts memory', () => {
  const scenario = defineScenario({ nodes: 40 });
  const message = { type: 'push', updates: [] };
  const two = (id: number): Effect[] => [1, 2].map((more) => ({ type: 'send', to: (id + more) % 40, message }));
  const silent = { idle: false, write: () => undefined, read: () => undefined, isHot: () => false };
  const node = (id: number): GossipNode => ({ ...silent, id, handle: () => two(id) });
  const simulation = new Simulation(scenario, ({ id }) => node(id), new Flood(scenario).listen);
  let fault: unknown;
  try {
    simulation.playRound();
  } catch (error) {
    fault = faultOf(NODE, error, simulation, 'steps');
  }
  const sentence =
    'round 1: more than 48000 messages were sent; nodes are probably replying to each other in an infinite loop';
  expect(fault).toEqual({ sentence, round: 1, failure: { kind: 'too-many-messages', limit: 48000 } });
});

test.each([1, 2, 3])('allows replies to delayed and duplicated pushes: seed %i', (seed) => {
  const writes = Array.from({ length: 100 }, (_, i) => ({ round: 1, node: 0, key: `k${i}`, value: 'v', version: 1 }));
  const scenario = defineScenario({ nodes: 2, latency: [50, 5000], duplicate: 1, k: 100, seed, writes });
  const simulation = new Simulation(scenario, createNode, new Flood(scenario).listen);
  expect(() => Array.from({ length: 40 }, () => simulation.playRound())).not.toThrow();
});

test('allows a reply to every membership update', () => {
  const { listen } = new Flood(defineScenario({ nodes: 400, fanout: 1, proxies: 0 }));
  for (let peer = 0; peer < 400; peer++) listen({ type: 'believes', round: 1, at: 0, node: 0, peer, belief: 'dead' });
  const sent = { type: 'sent', round: 2, at: 0, from: 0, to: 1, message: { type: 'feedback' } } as const;
  const send = (count: number) => () => Array.from({ length: count }, () => listen(sent));
  expect(send(400 * 400)).not.toThrow();
  expect(send(400 * 410)).toThrow('infinite loop');
});
