import type { Step } from '../../../src/course/content/step.ts';
import type { NodeId, Update } from '../../../src/gossip/types.ts';
import type { NodeConfig } from './node-snapshot.ts';

/** The maximum number of faults of each kind to inject. */
export interface Faults {
  /** A message is lost. */
  readonly lost: number;
  /** A message arrives after the next round has begun. */
  readonly late: number;
  /** A message arrives twice. */
  readonly twice: number;
  /** A node crashes when a round begins. */
  readonly crash: number;
  /** From some round on, every message to or from one node takes longer than the ping timeout. */
  readonly slow: number;
}

/** A small cluster to explore for a few rounds, with its client writes and allowed faults. */
export interface SearchScenario {
  readonly nodes: number;
  readonly rounds: number;
  readonly writes: readonly Write[];
  readonly faults?: Partial<Faults>;
  readonly config?: Partial<NodeConfig>;
}

export interface Write {
  readonly round: number;
  readonly node: NodeId;
  readonly update: Update;
}

function write(round: number, node: NodeId, key: string, value: string, version = round): Write {
  const update: Update = { key, value, version, writer: node };
  return { round, node, update };
}

// The lower writer ID has the greater and longer value, which exposes code that breaks ties by value.
const GREEN = write(1, 0, 'door', 'green');
const BLUE = write(1, 1, 'door', 'blue');
const RED = write(2, 0, 'door', 'red');
const LAMP = write(1, 1, 'lamp', 'on');
/** A key that every object inherits, an empty value, and a version with more digits than its predecessor. */
const EDGE_CASES = [
  write(1, 0, '__proto__', 'x', 9),
  write(1, 1, 'door', '', 9),
  write(2, 0, 'door', 'red', 10),
  write(2, 1, 'Door', 'blue', 1),
];

/** Each step's scenarios, from small to large, because the first one that fails is shown. */
export const SEARCH_SCENARIOS: Readonly<Record<number, readonly SearchScenario[]>> = {
  2: [
    { nodes: 2, rounds: 8, writes: [GREEN] },
    { nodes: 3, rounds: 4, writes: [GREEN, LAMP] },
    { nodes: 3, rounds: 2, writes: [GREEN], config: { fanout: 0 } },
    { nodes: 4, rounds: 2, writes: [GREEN, LAMP, write(1, 2, 'n', 'y')], config: { fanout: 2 } },
    { nodes: 2, rounds: 3, writes: EDGE_CASES.filter(({ update }) => update.version !== 10) },
    { nodes: 2, rounds: 3, writes: [GREEN, write(2, 0, 'lamp', 'on', 1)], faults: { late: 1, slow: 1 } },
  ],
  3: [
    { nodes: 2, rounds: 2, writes: [GREEN, BLUE] },
    { nodes: 2, rounds: 3, writes: [GREEN, BLUE, RED] },
    { nodes: 2, rounds: 2, writes: [write(1, 0, 'door', 'green', 2), BLUE] },
    { nodes: 2, rounds: 2, writes: [GREEN, write(1, 1, 'door', 'blue', 3)] },
    { nodes: 3, rounds: 4, writes: [GREEN, BLUE, write(1, 2, 'door', 'pink'), write(1, 2, 'lamp', 'on'), RED] },
    { nodes: 2, rounds: 4, writes: EDGE_CASES },
  ],
  4: [
    { nodes: 2, rounds: 5, writes: [GREEN] },
    { nodes: 2, rounds: 4, writes: [GREEN, BLUE, RED] },
    { nodes: 2, rounds: 4, writes: [GREEN, LAMP] },
    { nodes: 3, rounds: 5, writes: [GREEN] },
    { nodes: 3, rounds: 5, writes: [GREEN, BLUE, LAMP, write(3, 1, 'door', 'red', 2)] },
    { nodes: 3, rounds: 3, writes: [GREEN, BLUE], config: { fanout: 2, k: 1 } },
    { nodes: 3, rounds: 1, writes: [GREEN, LAMP], config: { fanout: 2 }, faults: { twice: 1 } },
    { nodes: 2, rounds: 4, writes: [GREEN, LAMP, RED], faults: { late: 1, twice: 1 } },
    { nodes: 2, rounds: 4, writes: EDGE_CASES },
  ],
  5: [
    { nodes: 2, rounds: 3, writes: [], faults: { crash: 1 } },
    { nodes: 2, rounds: 3, writes: [], faults: { late: 1 } },
    { nodes: 3, rounds: 4, writes: [], faults: { crash: 1 } },
    { nodes: 3, rounds: 2, writes: [], faults: { lost: 1 } },
    { nodes: 3, rounds: 3, writes: [], faults: { slow: 1 } },
    { nodes: 3, rounds: 4, writes: [], faults: { crash: 1 }, config: { probeOrder: 'random', proxies: 1 } },
    { nodes: 4, rounds: 3, writes: [], faults: { crash: 1 }, config: { proxies: 1 } },
    { nodes: 3, rounds: 3, writes: [], faults: { late: 1, crash: 1 }, config: { proxies: 0 } },
    { nodes: 3, rounds: 4, writes: [], faults: { crash: 1 }, config: { pingTimeout: 1300 } },
  ],
  6: [
    { nodes: 2, rounds: 4, writes: [], faults: { crash: 1 } },
    { nodes: 2, rounds: 6, writes: [], faults: { slow: 1 } },
    { nodes: 2, rounds: 6, writes: [], faults: { slow: 1 }, config: { suspicionTimeout: 1000 } },
    { nodes: 2, rounds: 4, writes: [], faults: { slow: 1 }, config: { suspicionTimeout: 2500 } },
    { nodes: 2, rounds: 4, writes: [], faults: { late: 1 } },
    { nodes: 3, rounds: 5, writes: [], faults: { crash: 1 }, config: { proxies: 0 } },
    { nodes: 3, rounds: 5, writes: [], faults: { slow: 1 }, config: { proxies: 0, suspicionTimeout: 1000 } },
  ],
  7: [
    // With no pushes, only anti-entropy spreads updates, and no probe clutters the diagram.
    { nodes: 2, rounds: 2, writes: [GREEN, BLUE, LAMP], config: { fanout: 0 } },
    { nodes: 2, rounds: 4, writes: [GREEN] },
    { nodes: 2, rounds: 2, writes: [GREEN, BLUE, LAMP], faults: { lost: 1 }, config: { k: 1 } },
    { nodes: 2, rounds: 6, writes: [GREEN], faults: { crash: 1 }, config: { suspicionTimeout: 1000 } },
    { nodes: 2, rounds: 4, writes: [GREEN], faults: { slow: 1 }, config: { suspicionTimeout: 1000 } },
    { nodes: 3, rounds: 2, writes: [GREEN, BLUE], faults: { lost: 1 }, config: { k: 1, proxies: 0 } },
    { nodes: 3, rounds: 4, writes: [GREEN], faults: { crash: 1 }, config: { proxies: 0, suspicionTimeout: 1000 } },
    { nodes: 2, rounds: 4, writes: EDGE_CASES },
  ],
};

/** Step 01 is a function and step 08 is a process, so neither has nodes that the search could run. */
export function isHuntable({ number }: Step): boolean {
  return number in SEARCH_SCENARIOS;
}
