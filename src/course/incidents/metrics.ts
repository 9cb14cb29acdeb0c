/** Samples what each node would export to a metrics system, once a second. */
import type { Message, NodeId } from '../../gossip/types.ts';
import { memberOfKey } from '../../host/node/membership.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { onsetOf } from './timing.ts';

/**
 * `hot` counts the writes that a node is still spreading, and `stale` the keys whose latest write it lacks.
 * `acks` and `ackTime` give the mean time of an ack.
 */
const METRICS = [
  'writes',
  'traffic',
  'data',
  'membership',
  'hot',
  'stale',
  'received',
  'acks',
  'ackTime',
  'suspicions',
  'dropped',
] as const;

export type Metric = (typeof METRICS)[number];

/** One value per second, from second 1. */
export type Samples = readonly number[];

export interface NodeMetrics {
  readonly sums: Readonly<Record<Metric, Samples>>;
  /** 1 while it is stopped. */
  readonly stopped: Samples;
  /** The peers that it has recently declared dead, or heard to be. */
  readonly dead: Samples;
  /** By a description of an update: 1 while the node runs and holds it. */
  readonly holds: Readonly<Record<string, Samples>>;
}

export interface Metrics {
  readonly nodes: readonly NodeMetrics[];
  /** The same for all nodes together, counting each peer once. */
  readonly dead: Samples;
  /** In kB per second. Absent if there is no limit. */
  readonly bandwidth?: number | undefined;
  /** See `Dashboard`. */
  readonly onset?: number | undefined;
}

interface NodeState {
  readonly isDown: boolean;
  readonly recentlyDead: readonly NodeId[];
  readonly holds: readonly string[];
}

type Subject = 'data' | 'membership';

/** Without the array's brackets and commas. */
function sizeOf(entries: readonly unknown[]): number {
  return JSON.stringify(entries).length - entries.length - 1;
}

export class MetricsCollector {
  readonly #seconds: number;
  readonly #nodes: {
    sums: Record<Metric, number[]>;
    stopped: number[];
    dead: number[];
    holds: Record<string, number[]>;
  }[];
  readonly #dead: number[] = [];

  constructor(nodes: number, seconds: number) {
    this.#seconds = seconds;
    this.#nodes = Array.from({ length: nodes }, () => ({
      sums: Object.fromEntries(METRICS.map((metric) => [metric, this.#zeros()])) as Record<Metric, number[]>,
      stopped: [],
      dead: [],
      holds: {},
    }));
  }

  add(node: NodeId, second: number, metric: Metric, amount = 1): void {
    this.#nodes[node]!.sums[metric][second - 1]! += amount;
  }

  /** A message's bytes, headers included, are shared among the keys that it names. A probe names none. */
  addMessage(node: NodeId, second: number, message: Message, bytes: number): void {
    this.add(node, second, 'traffic', bytes);
    const entries: Record<Subject, unknown[]> = { data: [], membership: [] };
    const sort = (entry: unknown): void => {
      const key = typeof entry === 'string' ? entry : (entry as { key?: unknown } | undefined)?.key;
      if (typeof key === 'string') entries[memberOfKey(key) === undefined ? 'data' : 'membership'].push(entry);
    };
    sort(message);
    for (const value of Object.values(message)) if (Array.isArray(value)) value.forEach(sort);
    const { data, membership } = entries;
    if (data.length === 0 && membership.length === 0) return;
    // Encoding is most of this work, and only a message about both subjects needs it.
    const isMixed = data.length > 0 && membership.length > 0;
    const share = isMixed ? 1 / (1 + sizeOf(membership) / sizeOf(data)) : Math.sign(data.length);
    const dataBytes = Math.round(bytes * share);
    this.add(node, second, 'data', dataBytes);
    this.add(node, second, 'membership', bytes - dataBytes);
  }

  endSecond(second: number, states: readonly NodeState[]): void {
    for (const [id, { isDown, recentlyDead, holds }] of states.entries()) {
      const node = this.#nodes[id]!;
      node.stopped.push(Number(isDown));
      node.dead.push(recentlyDead.length);
      for (const update of holds) (node.holds[update] ??= this.#zeros())[second - 1] = 1;
    }
    this.#dead.push(new Set(states.flatMap(({ recentlyDead }) => recentlyDead)).size);
  }

  finish(scenario: Scenario): Metrics {
    const bandwidth = scenario.bandwidth === Infinity ? undefined : scenario.bandwidth;
    return { nodes: this.#nodes, dead: this.#dead, bandwidth, onset: onsetOf(scenario) };
  }

  #zeros(): number[] {
    return new Array<number>(this.#seconds).fill(0);
  }
}
