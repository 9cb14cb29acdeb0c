import type { NodeId } from '../../../src/gossip/types.ts';
import { ROUND } from '../../../src/host/node/round.ts';
import type { NodeEvent, Snapshot } from './node-snapshot.ts';
import type { Faults, SearchScenario } from './scenarios.ts';

/** The latency of a normal message, a late one, and one to or from a slow node. */
const LATENCY_MS = { usual: 50, late: 960, slow: 600 };

export interface PendingEvent {
  readonly at: number;
  /** Orders simultaneous events: the round marker, client writes, the nodes' round events, then everything else. */
  readonly order: 0 | 1 | 2 | 3;
  readonly to: NodeId;
  readonly event: NodeEvent;
  /** The event as JSON, for comparison. */
  readonly name: string;
}

/** The step from one cluster state to the next. */
export interface Transition {
  readonly at: number;
  readonly node: NodeId;
  readonly fate: 'happened' | 'lost' | 'late' | 'twice' | 'down' | 'crash' | 'slow';
  readonly event: NodeEvent;
  readonly name: string;
}

const BEGAN: NodeEvent = { type: 'began' };

/** One state in the search: each node's latest snapshot, and the pending messages and timers. */
export interface ClusterState {
  readonly snapshots: readonly Snapshot[];
  readonly due: readonly PendingEvent[];
  readonly down: readonly NodeId[];
  readonly slow: readonly NodeId[];
  /** The faults that may still be injected. `deviations` counts non-default draws and reordered messages. */
  readonly budget: Faults & { readonly deviations: number };
  readonly from?: ClusterState;
  readonly transition?: Transition;
}

const NO_FAULTS: Faults = { lost: 0, late: 0, twice: 0, crash: 0, slow: 0 };

export function initialState(
  scenario: SearchScenario,
  snapshots: readonly Snapshot[],
  deviations: number,
): ClusterState {
  return {
    snapshots,
    due: [roundMarker(1)],
    down: [],
    slow: [],
    budget: { ...NO_FAULTS, ...scenario.faults, deviations },
  };
}

function roundMarker(round: number): PendingEvent {
  return { at: round * ROUND, order: 0, to: -1, event: BEGAN, name: '' };
}

/** The ways a round can start: normally, or with one node crashing or slowing down. */
export function roundStartStates(cluster: ClusterState, scenario: SearchScenario): ClusterState[] {
  const members = cluster.snapshots.map(({ node }) => node).filter((node) => !cluster.down.includes(node));
  const transition = (node: NodeId, fate: Transition['fate']): Transition => ({
    at: cluster.due[0]!.at,
    node,
    fate,
    event: BEGAN,
    name: '',
  });
  return [
    startRound(cluster, scenario),
    ...(cluster.budget.crash === 0
      ? []
      : members.map((node) =>
          startRound(
            { ...spend(cluster, 'crash'), down: [...cluster.down, node], transition: transition(node, 'crash') },
            scenario,
          ),
        )),
    ...(cluster.budget.slow === 0
      ? []
      : members.map((node) =>
          startRound(
            { ...spend(cluster, 'slow'), slow: [...cluster.slow, node], transition: transition(node, 'slow') },
            scenario,
          ),
        )),
  ];
}

function startRound(cluster: ClusterState, { writes, rounds }: SearchScenario): ClusterState {
  const [{ at }, ...others] = cluster.due as [PendingEvent, ...PendingEvent[]];
  const round = at / ROUND;
  const isUp = (node: NodeId): boolean => !cluster.down.includes(node);
  const written = writes.filter((write) => write.round === round && isUp(write.node));
  const due = (order: PendingEvent['order'], to: NodeId, event: NodeEvent): PendingEvent => ({
    at,
    order,
    to,
    event,
    name: JSON.stringify(event),
  });
  const scheduled = [
    ...written.map(({ node, update }) => due(1, node, { type: 'write', update })),
    ...cluster.snapshots.filter(({ node }) => isUp(node)).map(({ node }) => due(2, node, { type: 'round' })),
    ...(round < rounds ? [roundMarker(round + 1)] : []),
  ];
  return { ...cluster, due: sortEvents([...others, ...scheduled]) };
}

/** The state after a node has handled `due`, with the messages and timers from its new `snapshot` scheduled. */
export function afterEvent(
  cluster: ClusterState,
  due: PendingEvent,
  snapshot: Snapshot,
  deviations: number,
): ClusterState {
  const isSlow = (node: NodeId): boolean => cluster.slow.includes(node);
  const sent = causedBy(snapshot).map(({ to, event, name, after }): PendingEvent => {
    const delay = after ?? (isSlow(snapshot.node) || isSlow(to) ? LATENCY_MS.slow : LATENCY_MS.usual);
    return { at: due.at + delay, order: 3, to, event, name };
  });
  return {
    ...cluster,
    snapshots: cluster.snapshots.map((each) => (each.node === snapshot.node ? snapshot : each)),
    due: sortEvents([...without(cluster, due), ...sent]),
    budget:
      deviations === 0 ? cluster.budget : { ...cluster.budget, deviations: cluster.budget.deviations - deviations },
    from: cluster,
    transition: transitionOf(due, 'happened'),
  };
}

/** The future events that a snapshot's effects cause: messages to peers, and the node's own timers. */
export function causedBy({
  node,
  effects,
}: Snapshot): (Pick<PendingEvent, 'to' | 'event' | 'name'> & { readonly after?: number })[] {
  return effects.map((effect) => {
    const event: NodeEvent =
      effect.type === 'timer'
        ? { type: 'timer', id: effect.id }
        : { type: 'message', from: node, message: effect.message };
    const name = JSON.stringify(event);
    return effect.type === 'timer' ? { to: node, event, name, after: effect.after } : { to: effect.to, event, name };
  });
}

function transitionOf({ at, to, event, name }: PendingEvent, fate: Transition['fate']): Transition {
  return { at, node: to, fate, event, name };
}

/** Discards an event because its node has crashed, or is idle this round. */
export function skipEvent(cluster: ClusterState, due: PendingEvent): ClusterState {
  const after = { ...cluster, due: without(cluster, due) };
  if (!cluster.down.includes(due.to)) return after;
  return { ...after, from: cluster, transition: transitionOf(due, 'down') };
}

/** The states in which a message is lost, delayed or duplicated instead of arriving normally. */
export function messageFaultStates(cluster: ClusterState, due: PendingEvent): ClusterState[] {
  if (due.event.type !== 'message') return [];
  const others = without(cluster, due);
  const late = { ...due, at: due.at - LATENCY_MS.usual + LATENCY_MS.late };
  const duplicate = { ...due, at: due.at + LATENCY_MS.usual };
  const fates = { lost: others, late: [...others, late], twice: [...others, due, duplicate] };
  return (Object.keys(fates) as (keyof typeof fates)[])
    .filter((fate) => cluster.budget[fate] > 0)
    .map((fate) => ({ ...spend(cluster, fate), due: sortEvents(fates[fate]), transition: transitionOf(due, fate) }));
}

function spend(cluster: ClusterState, fault: keyof Faults): ClusterState {
  return { ...cluster, budget: { ...cluster.budget, [fault]: cluster.budget[fault] - 1 }, from: cluster };
}

function without({ due }: ClusterState, done: PendingEvent): PendingEvent[] {
  return due.filter((each) => each !== done);
}

function sortEvents(due: readonly PendingEvent[]): PendingEvent[] {
  return [...due].sort(
    (a, b) => a.at - b.at || a.order - b.order || a.to - b.to || (a.name < b.name ? -1 : a.name > b.name ? 1 : 0),
  );
}

/** States with the same key have the same successors. */
export function stateKey({ snapshots, due, down, slow, budget }: ClusterState): string {
  return [
    snapshots.map(({ number }) => number).join(),
    due.map(({ at, to, name }) => `${at}:${to}:${name}`).join(),
    down.join(),
    slow.join(),
    Object.values(budget).join(),
  ].join('|');
}
