import type { Step } from '../../course/content/steps.ts';
import type { NodeId, Update } from '../../gossip/types.ts';
import type { Given } from './moment.ts';

/** What can go wrong, and how often at most. */
export interface Faults {
  /** A message is lost. */
  readonly lost: number;
  /** A message arrives after the next round has begun. */
  readonly late: number;
  /** A message arrives twice. */
  readonly twice: number;
  /** A node crashes when a round begins. */
  readonly crash: number;
  /** From some round on, every message to and from a node takes longer than a probe waits. */
  readonly slow: number;
}

/** A few nodes for a few rounds, and what may happen to them. */
export interface SmallWorld {
  readonly nodes: number;
  readonly rounds: number;
  readonly writes: readonly Write[];
  readonly faults?: Partial<Faults>;
  readonly given?: Partial<Given>;
}

export interface Write {
  readonly round: number;
  readonly node: NodeId;
  readonly update: Update;
}

/** A client writes. */
function write(round: number, node: NodeId, key: string, value: string, version = round): Write {
  const update: Update = { key, value, version, writer: node };
  return { round, node, update };
}

// The smaller writer has the greater value, and the longer one: whoever goes by the value is wrong.
const GREEN = write(1, 0, 'door', 'green');
const BLUE = write(1, 1, 'door', 'blue');
const RED = write(2, 0, 'door', 'red');
const LAMP = write(1, 1, 'lamp', 'on');
/** A key that objects have already, an empty value, and a version with more digits than the one before. */
const ODD = [
  write(1, 0, '__proto__', 'x', 9),
  write(1, 1, 'door', '', 9),
  write(2, 0, 'door', 'red', 10),
  write(2, 1, 'Door', 'blue', 1),
];

/** The worlds of each step, from small to large: the first in which something breaks is the one to show. */
export const SMALL_WORLDS: Readonly<Record<number, readonly SmallWorld[]>> = {
  2: [
    { nodes: 2, rounds: 8, writes: [GREEN] },
    { nodes: 3, rounds: 4, writes: [GREEN, LAMP] },
    { nodes: 3, rounds: 2, writes: [GREEN], given: { fanout: 0 } },
    { nodes: 4, rounds: 2, writes: [GREEN, LAMP, write(1, 2, 'n', 'y')], given: { fanout: 2 } },
    { nodes: 2, rounds: 3, writes: ODD.filter(({ update }) => update.version !== 10) },
    { nodes: 2, rounds: 3, writes: [GREEN, write(2, 0, 'lamp', 'on', 1)], faults: { late: 1, slow: 1 } },
  ],
  3: [
    { nodes: 2, rounds: 2, writes: [GREEN, BLUE] },
    { nodes: 2, rounds: 3, writes: [GREEN, BLUE, RED] },
    { nodes: 2, rounds: 2, writes: [write(1, 0, 'door', 'green', 2), BLUE] },
    { nodes: 2, rounds: 2, writes: [GREEN, write(1, 1, 'door', 'blue', 3)] },
    { nodes: 3, rounds: 4, writes: [GREEN, BLUE, write(1, 2, 'door', 'pink'), write(1, 2, 'lamp', 'on'), RED] },
    { nodes: 2, rounds: 4, writes: ODD },
  ],
  4: [
    { nodes: 2, rounds: 5, writes: [GREEN] },
    { nodes: 2, rounds: 4, writes: [GREEN, BLUE, RED] },
    { nodes: 2, rounds: 4, writes: [GREEN, LAMP] },
    { nodes: 3, rounds: 5, writes: [GREEN] },
    { nodes: 3, rounds: 5, writes: [GREEN, BLUE, LAMP, write(3, 1, 'door', 'red', 2)] },
    { nodes: 3, rounds: 3, writes: [GREEN, BLUE], given: { fanout: 2, k: 1 } },
    { nodes: 3, rounds: 1, writes: [GREEN, LAMP], given: { fanout: 2 }, faults: { twice: 1 } },
    { nodes: 2, rounds: 4, writes: [GREEN, LAMP, RED], faults: { late: 1, twice: 1 } },
    { nodes: 2, rounds: 4, writes: ODD },
  ],
  5: [
    { nodes: 2, rounds: 3, writes: [], faults: { crash: 1 } },
    { nodes: 2, rounds: 3, writes: [], faults: { late: 1 } },
    { nodes: 3, rounds: 4, writes: [], faults: { crash: 1 } },
    { nodes: 3, rounds: 2, writes: [], faults: { lost: 1 } },
    { nodes: 3, rounds: 3, writes: [], faults: { slow: 1 } },
    { nodes: 3, rounds: 4, writes: [], faults: { crash: 1 }, given: { probeOrder: 'random', proxies: 1 } },
    { nodes: 4, rounds: 3, writes: [], faults: { crash: 1 }, given: { proxies: 1 } },
    { nodes: 3, rounds: 3, writes: [], faults: { late: 1, crash: 1 }, given: { proxies: 0 } },
    { nodes: 3, rounds: 4, writes: [], faults: { crash: 1 }, given: { pingTimeout: 1300 } },
  ],
  6: [
    { nodes: 2, rounds: 4, writes: [], faults: { crash: 1 } },
    { nodes: 2, rounds: 6, writes: [], faults: { slow: 1 } },
    { nodes: 2, rounds: 6, writes: [], faults: { slow: 1 }, given: { suspicionTimeout: 1000 } },
    { nodes: 2, rounds: 4, writes: [], faults: { slow: 1 }, given: { suspicionTimeout: 2500 } },
    { nodes: 2, rounds: 4, writes: [], faults: { late: 1 } },
    { nodes: 3, rounds: 5, writes: [], faults: { crash: 1 }, given: { proxies: 0 } },
    { nodes: 3, rounds: 5, writes: [], faults: { slow: 1 }, given: { proxies: 0, suspicionTimeout: 1000 } },
  ],
  7: [
    // Nothing is pushed, so only comparisons bring news, and no probe gets in the way of the story.
    { nodes: 2, rounds: 2, writes: [GREEN, BLUE, LAMP], given: { fanout: 0 } },
    { nodes: 2, rounds: 4, writes: [GREEN] },
    { nodes: 2, rounds: 2, writes: [GREEN, BLUE, LAMP], faults: { lost: 1 }, given: { k: 1 } },
    { nodes: 2, rounds: 6, writes: [GREEN], faults: { crash: 1 }, given: { suspicionTimeout: 1000 } },
    { nodes: 2, rounds: 4, writes: [GREEN], faults: { slow: 1 }, given: { suspicionTimeout: 1000 } },
    { nodes: 3, rounds: 2, writes: [GREEN, BLUE], faults: { lost: 1 }, given: { k: 1, proxies: 0 } },
    { nodes: 3, rounds: 4, writes: [GREEN], faults: { crash: 1 }, given: { proxies: 0, suspicionTimeout: 1000 } },
    { nodes: 2, rounds: 4, writes: ODD },
  ],
};

/** Step 01 is a function, and step 08 a process: neither has nodes that could be put into a small world. */
export function isHuntable({ number }: Step): boolean {
  return number in SMALL_WORLDS;
}
