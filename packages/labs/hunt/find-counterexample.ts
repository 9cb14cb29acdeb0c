import type { CreateNode } from '../../../src/gossip/types.ts';
import { EndlessError } from '../../../src/host/failure/endless.ts';
import { callOf } from '../../../src/host/node/node-fault.ts';
import type { StepMessage } from '../../../src/host/node/notation.ts';
import type { NodeConfig } from './node-snapshot.ts';
import { NodeReplayer } from './node-replayer.ts';
import { shrinkTrace, traceOf, type TraceEntry } from './shrink-trace.ts';
import { ReplayCache, search, type Violation, type SearchResult } from './breadth-first-search.ts';
import { SEARCH_SCENARIOS, type SearchScenario } from './scenarios.ts';

/** A larger search would take longer than reading the code. */
export const MAX_STATES = 10_000;
/** A deviation is a non-default random draw or a reordered message. With more, counterexamples become implausible. */
const MAX_DEVIATIONS = 2;

const DEFAULT_CONFIG: Omit<NodeConfig, 'members'> = {
  fanout: 1,
  k: 2,
  decay: 'feedback-counter',
  pingTimeout: 300,
  proxies: 3,
  probeOrder: 'round-robin',
  suspicionTimeout: 1500,
  repairEvery: 2,
  graceRounds: 9,
  budget: Infinity,
};

export interface HuntOutcome {
  /** The number of states explored. */
  readonly states: number;
  /** The search covered every run with up to this many deviations; -1 if it did not finish those with none. */
  readonly deviations: number;
  readonly failure?: FailingRun;
}

/** An invariant violation and the events that led to it. */
export interface FailingRun {
  readonly trace: readonly TraceEntry[];
  readonly violation: Violation;
  readonly config: NodeConfig;
}

/** Runs part of the search, and throws an {@link EndlessError} if it does not return. */
export type Guard = <T>(work: () => T) => T;

export interface SearchOptions {
  readonly maxStates?: number | undefined;
  readonly guard?: Guard;
  /** Awaited after every few states, with the number explored so far. Throwing ends the search. */
  readonly onBatch?: (states: number) => Promise<void> | void;
}

/**
 * Finds the smallest scenario in which a step's nodes violate an invariant, allowing zero, one, then two deviations.
 */
export async function findCounterexample(
  createNode: CreateNode<StepMessage>,
  step: number,
  { maxStates = MAX_STATES, guard = (work) => work(), onBatch }: SearchOptions = {},
): Promise<HuntOutcome> {
  const scenarios = SEARCH_SCENARIOS[step]!.map((scenario) => ({
    small: scenario,
    memory: createCache(createNode, scenario, step),
  }));
  let states = 0;
  for (let deviations = 0; deviations <= MAX_DEVIATIONS; deviations++) {
    for (const { small, memory } of scenarios) {
      const afterBatch = (explored: number): Promise<void> | void => onBatch?.(states + explored);
      const result = await searchGuarded(
        search(small, memory, deviations, maxStates - states),
        memory,
        guard,
        afterBatch,
      );
      states += result.states;
      if (result.found !== undefined) return { states, deviations: deviations - 1, failure: result.found };
      if (!result.isExhaustive) return { states, deviations: deviations - 1 };
    }
  }
  return { states, deviations: MAX_DEVIATIONS };
}

async function searchGuarded(
  batches: Generator<number, SearchResult>,
  cache: ReplayCache,
  guard: Guard,
  onBatch: (states: number) => Promise<void> | void,
): Promise<Omit<SearchResult, 'failure'> & { readonly found?: FailingRun }> {
  try {
    let next = guard(() => batches.next());
    while (next.done !== true) {
      await onBatch(next.value);
      next = guard(() => batches.next());
    }
    const { failure, ...searched } = next.value;
    if (failure === undefined) return searched;
    const trace = tryShrink(() => guard(() => shrinkTrace(failure, cache))) ?? traceOf(failure.cluster);
    return { ...searched, found: { trace, violation: failure.violation, config: cache.config } };
  } catch (error) {
    if (!(error instanceof EndlessError)) throw error;
    return { states: 0, isExhaustive: false, found: infiniteLoopFailure(cache, error) };
  }
}

/** A shorter trace may send the code into an infinite loop. */
function tryShrink(run: () => TraceEntry[]): TraceEntry[] | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof EndlessError) return undefined;
    throw error;
  }
}

function infiniteLoopFailure({ current, config }: ReplayCache, error: EndlessError): FailingRun {
  const { cluster, due } = current!;
  const before = cluster.snapshots[due.to]!;
  const { event } = due;
  const call = event.type === 'write' || event.type === 'began' ? 'write(update)' : callOf(event);
  const snapshot = { ...before, before, event, effects: [], effectsJson: '[]' };
  return {
    trace: [...traceOf(cluster), { transition: { ...due, node: due.to, fate: 'happened' }, snapshot }],
    violation: { actual: `${call} ${error.message}: ${error.because}` },
    config,
  };
}

function createCache(
  createNode: CreateNode<StepMessage>,
  { nodes, config }: SearchScenario,
  step: number,
): ReplayCache {
  const fullConfig: NodeConfig = {
    ...DEFAULT_CONFIG,
    ...config,
    members: Array.from({ length: nodes }, (_, id) => id),
  };
  return new ReplayCache(new NodeReplayer(createNode, fullConfig), fullConfig, step);
}
