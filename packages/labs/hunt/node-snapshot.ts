import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, Update } from '../../../src/gossip/types.ts';
import { sortsAfter } from '../../../src/platform/tuple-order.ts';
import type { StepMessage, Version } from '../../../src/host/node/notation.ts';

/**
 * A node's state is a function of its event history. So instead of copying node objects, the search represents a node
 * as a linked list of snapshots, each with an event, the resulting effects, and the observable state afterward.
 */
export interface Snapshot {
  readonly node: NodeId;
  /** Undefined before the first event. */
  readonly before: Snapshot | undefined;
  readonly event: NodeEvent;
  /** The values that `random` returned during the event. */
  readonly draws: readonly number[];
  /** Deep copies, so later changes to the originals have no effect. */
  readonly effects: readonly Effect<StepMessage>[];
  /** For cheap comparison. */
  readonly effectsJson: string;
  readonly view: ObservedState;
  /** A unique ID. */
  readonly number: number;
}

/** `began` is a placeholder for the initial snapshot, before any event. */
export type NodeEvent =
  | GossipEvent<StepMessage>
  | { readonly type: 'write'; readonly update: Update }
  | { readonly type: 'began' };

/** The state that is visible through a node's public interface. */
export interface ObservedState {
  readonly known: ReadonlyMap<string, Update>;
  readonly hot: ReadonlySet<string>;
  readonly beliefs: ReadonlyMap<NodeId, Belief>;
  readonly idle: boolean;
}

/** The settings that all nodes in a scenario share. */
export type NodeConfig = Omit<NodeSetup, 'id' | 'random'>;

export function sendsOf({ effects }: Snapshot): { readonly to: NodeId; readonly message: StepMessage }[] {
  return effects.filter((effect) => effect.type === 'send');
}

export function timersOf({ effects }: Snapshot): { readonly id: string; readonly after: number }[] {
  return effects.filter((effect) => effect.type === 'timer');
}

export function receivedUpdates({ event }: Pick<Snapshot, 'event'>): readonly Update[] {
  if (event.type === 'write') return [event.update];
  return event.type === 'message' ? (event.message.updates ?? []) : [];
}

/** Iterates backward from `last` to the first event. */
export function* historyOf(last: Snapshot | undefined): Generator<Snapshot> {
  for (let snapshot = last; snapshot?.before !== undefined; snapshot = snapshot.before) yield snapshot;
}

/** The snapshot at the start of the current round, or undefined before the first round. */
export function roundStart(snapshot: Snapshot | undefined): Snapshot | undefined {
  for (const each of historyOf(snapshot)) if (each.event.type === 'round') return each;
  return undefined;
}

export function wins(one: Version, other: Version | undefined): boolean {
  return sortsAfter(rankOf(one), rankOf(other));
}

function rankOf(entry: Version | undefined): number[] {
  return entry ? [entry.version, entry.writer] : [-Infinity, -Infinity];
}

export function isSameVersion(one: Partial<Version> | undefined, other: Partial<Version> | undefined): boolean {
  return one?.key === other?.key && one?.version === other?.version && one?.writer === other?.writer;
}
