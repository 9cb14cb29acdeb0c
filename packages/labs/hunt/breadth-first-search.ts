import { ROUND } from '../../../src/host/node/round.ts';
import type { NodeReplayer, ReplayResult } from './node-replayer.ts';
import type { NodeConfig, Snapshot } from './node-snapshot.ts';
import { checkInvariants } from './invariants/check-invariants.ts';
import type { SearchScenario } from './scenarios.ts';
import {
  initialState,
  afterEvent,
  messageFaultStates,
  stateKey,
  skipEvent,
  roundStartStates,
  type PendingEvent,
  type ClusterState,
} from './cluster-state.ts';

/** What a node did wrong. Only `actual` is set if the code failed without violating a specific invariant. */
export interface Violation {
  readonly description?: string;
  readonly isAboutMessages?: boolean;
  readonly actual: string;
  readonly expected?: string;
}

/** A state in which a node violates an invariant. */
export interface Failure {
  readonly cluster: ClusterState;
  readonly snapshot: Snapshot;
  readonly violation: Violation;
}

export interface SearchResult {
  readonly states: number;
  readonly failure?: Failure;
  /** Whether every reachable state was explored. */
  readonly isExhaustive: boolean;
}

/** Caches the result of each event on each snapshot, so that later passes need not replay it. */
export class ReplayCache {
  readonly #replayer: NodeReplayer;
  readonly config: NodeConfig;
  readonly #step: number;
  readonly #results = new WeakMap<Snapshot, Map<string, CheckedResult>>();
  readonly initialSnapshots: readonly Snapshot[];
  /** The event being handled, which locates the problem if the code never returns. */
  current: { readonly cluster: ClusterState; readonly due: PendingEvent } | undefined;

  constructor(replayer: NodeReplayer, config: NodeConfig, step: number) {
    this.#replayer = replayer;
    this.config = config;
    this.#step = step;
    this.initialSnapshots = config.members.map((node) => replayer.begin(node));
  }

  after(before: Snapshot, due: Pick<PendingEvent, 'event' | 'name'>, draws: readonly number[] = []): CheckedResult {
    const known = this.#results.get(before) ?? new Map<string, CheckedResult>();
    this.#results.set(before, known);
    const key = `${due.name}/${draws.join()}`;
    const checked = known.get(key) ?? this.#check(this.#replayer.play(before, due.event, draws));
    known.set(key, checked);
    return checked;
  }

  #check(result: ReplayResult): CheckedResult {
    const { problem, snapshot } = result;
    const violation = problem === undefined ? checkInvariants(snapshot, this.config, this.#step) : { actual: problem };
    return { ...result, ...(violation && { violation }) };
  }
}

type CheckedResult = ReplayResult & { readonly violation?: Violation };

/** The search yields its state count after each batch. Batches are small, so that a save can cancel it quickly. */
const STATES_PER_YIELD = 8;

/**
 * Explores a scenario with at most the given number of deviations. The search is breadth-first, so the first failure is
 * a shortest one. Simultaneous events on different nodes are independent, so only one order of them is tried.
 */
export function* search(
  scenario: SearchScenario,
  cache: ReplayCache,
  deviations: number,
  limit: number,
): Generator<number, SearchResult> {
  const seen = new Set<string>();
  let states = 0;
  let frontier: ClusterState[] = [initialState(scenario, cache.initialSnapshots, deviations)];
  while (frontier.length > 0) {
    const next: ClusterState[] = [];
    for (const cluster of frontier) {
      if (states >= limit) return { states, isExhaustive: false };
      if (++states % STATES_PER_YIELD === 0) yield states;
      for (const { state, failure } of successorsOf(cluster, scenario, cache)) {
        if (failure !== undefined) return { states, failure, isExhaustive: false };
        const key = stateKey(state);
        if (seen.has(key)) continue;
        seen.add(key);
        next.push(state);
      }
    }
    frontier = next;
  }
  return { states, isExhaustive: true };
}

interface Successor {
  readonly state: ClusterState;
  readonly failure?: Failure;
}

/** Timers fire for only this many rounds after the last one, because some code keeps setting new ones forever. */
const EXTRA_ROUNDS = 2;

function* successorsOf(cluster: ClusterState, scenario: SearchScenario, cache: ReplayCache): Generator<Successor> {
  const [first] = cluster.due;
  if (first === undefined || first.at > (scenario.rounds + EXTRA_ROUNDS) * ROUND) return;
  if (first.order === 0) {
    for (const state of roundStartStates(cluster, scenario)) yield { state };
    return;
  }
  const simultaneous = cluster.due.filter(
    ({ at, order, to }) => at === first.at && order === first.order && to === first.to,
  );
  for (const [i, due] of simultaneous.entries()) {
    // Delivering any event but the first is a reordering, which counts as a deviation.
    const reorderCost = i === 0 ? 0 : 1;
    if (reorderCost > cluster.budget.deviations) break;
    const snapshot = cluster.snapshots[due.to]!;
    if (cluster.down.includes(due.to) || (due.event.type === 'round' && snapshot.view.idle)) {
      yield { state: skipEvent(cluster, due) };
      continue;
    }
    cache.current = { cluster, due };
    for (const { checked, deviations } of outcomesOf(snapshot, due, cache, cluster.budget.deviations - reorderCost)) {
      const state = afterEvent(cluster, due, checked.snapshot, deviations + reorderCost);
      const violation = checked.violation ?? checkFlood(state);
      yield violation === undefined
        ? { state }
        : { state, failure: { cluster: state, snapshot: checked.snapshot, violation } };
    }
    if (reorderCost === 0) for (const state of messageFaultStates(cluster, due)) yield { state };
  }
}

/** A few nodes reach this limit only if their messages or timers multiply. */
const MAX_PENDING_EVENTS = 60;

function checkFlood({ due }: ClusterState): Violation | undefined {
  if (due.length <= MAX_PENDING_EVENTS) return undefined;
  return { actual: `adds to ${due.length} pending messages and timers: if each one triggers more, they never stop` };
}

/** Yields an event's outcome with the default random draws, then with up to `limit` draws changed. */
function* outcomesOf(
  snapshot: Snapshot,
  due: PendingEvent,
  cache: ReplayCache,
  limit: number,
): Generator<{ checked: CheckedResult; deviations: number }> {
  let scripts: (readonly number[])[] = [[]];
  for (let deviations = 0; deviations <= limit && scripts.length > 0; deviations++) {
    const alternatives: (readonly number[])[] = [];
    for (const draws of scripts) {
      const checked = cache.after(snapshot, due, draws);
      yield { checked, deviations };
      alternatives.push(...checked.alternatives);
    }
    scripts = alternatives;
  }
}
