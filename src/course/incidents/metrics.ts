/** Samples what each node would export to a metrics system, once a second. */
import type { Message, NodeId } from '../../gossip/types.ts';
import { memberOfKey } from '../../host/node/membership.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { bytesOf } from '../../sim/uplinks.ts';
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
  addMessage(node: NodeId, second: number, message: Message): void {
    const bytes = bytesOf(message);
    const entries = [message, ...Object.values(message).filter(Array.isArray).flat()].flatMap((entry: unknown) => {
      const key = typeof entry === 'string' ? entry : (Object(entry) as { key?: unknown }).key;
      return typeof key === 'string' ? [{ key, size: JSON.stringify(entry).length }] : [];
    });
    const total = entries.reduce((sum, { size }) => sum + size, 0);
    this.add(node, second, 'traffic', bytes);
    for (const { key, size } of entries) {
      const metric = memberOfKey(key) === undefined ? 'data' : 'membership';
      this.add(node, second, metric, Math.round((bytes * size) / total));
    }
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
