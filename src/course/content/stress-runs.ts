/** Runs that expose mistakes which a step's standard run survives. No correct solution may be harmed in them. */
import type { NodeId } from '../../gossip/types.ts';
import { DEFAULT_KEY, type Fault, type Scenario, type Write } from '../../sim/scenario.ts';

/** Changes to the standard run. `condition` completes "Your code, when …". */
export type StressRun = Partial<Scenario> & { readonly condition: string };

function write(round: number, node: NodeId, value: string, version = 1, key = DEFAULT_KEY): Write {
  return { round, node, key, value, version };
}

function crash(node: NodeId, at: number): Fault {
  return { type: 'crash', node, at };
}

function join(node: NodeId, at: number): Fault {
  return { type: 'join', node, at };
}

/** The picture follows the key of the first write in the array. */
const SEVERAL_KEYS: StressRun = {
  condition: 'other keys spread too',
  writes: [write(4, 9, 'a'), write(1, 9, 'b', 1, 'size'), write(4, 9, 'c', 1, 'mood')],
};
const LOWER_NODE: StressRun = {
  condition: 'a lower node overwrites the value',
  writes: [write(1, 30, 'a'), write(4, 2, 'b', 2)],
};

export const STRESS_RUNS = {
  push: [SEVERAL_KEYS],
  merge: [
    LOWER_NODE,
    SEVERAL_KEYS,
    { condition: 'version 10 follows version 9', writes: [write(1, 5, 'a', 9), write(4, 5, 'b', 10)] },
    { condition: 'nodes 9 and 10 write at once', writes: [write(1, 9, 'z'), write(1, 10, 'b')] },
  ],
  decay: [LOWER_NODE],
  probes: [
    { condition: 'one link is bad', nodes: 10, faults: [{ type: 'link', from: [0], to: [1], loss: 1, at: 1 }] },
    { condition: 'acks are slow', nodes: 10, latency: 220, faults: [] },
    { condition: 'most nodes crash', nodes: 8, faults: [0, 2, 3, 4, 5].map((node) => crash(node, 3)) },
  ],
  members: [
    { condition: 'the first seed is down', nodes: 8, rounds: 25, faults: [crash(0, 1), join(7, 2)] },
    {
      condition: 'the seeds are out of reach at first',
      nodes: 8,
      rounds: 30,
      faults: [join(7, 2), { type: 'link', from: [7], to: 'all', loss: 1, at: 1, until: 8 }],
    },
    {
      condition: 'a member leaves after a refutation',
      nodes: 8,
      rounds: 30,
      faults: [crash(5, 2), { type: 'restart', node: 5, at: 12 }, { type: 'leave', node: 5, at: 22 }],
    },
  ],
} satisfies Record<string, readonly StressRun[]>;
