import type { Belief, Effect, GossipEvent, NodeId, NodeSetup, Update } from '../../gossip/types.ts';
import type { Talk, Version } from '../../view/sequence/talk.ts';

/**
 * A node is a function of what has happened to it. So a node in the search is no object that would have to be
 * copied, but a chain of moments: what happened, what it answered, and how it looked from outside afterwards.
 */
export interface Moment {
  readonly node: NodeId;
  /** Undefined before the first event. */
  readonly before: Moment | undefined;
  readonly event: Happened;
  /** What `random` gave it meanwhile. */
  readonly draws: readonly number[];
  /** Copies: what became of the originals does not matter here. */
  readonly effects: readonly Effect<Talk>[];
  /** The same as text, to compare it. */
  readonly said: string;
  readonly view: View;
  /** No other moment has it. */
  readonly number: number;
}

/** What can happen to a node. `began` is the moment before anything has. */
export type Happened =
  | GossipEvent<Talk>
  | { readonly type: 'write'; readonly update: Update }
  | { readonly type: 'began' };

/** What anybody can see of a node. */
export interface View {
  readonly known: ReadonlyMap<string, Update>;
  readonly hot: ReadonlySet<string>;
  readonly beliefs: ReadonlyMap<NodeId, Belief>;
  readonly idle: boolean;
}

/** What all nodes of a world are given alike. */
export type Given = Omit<NodeSetup, 'id' | 'random'>;

/** What was sent in a moment. */
export function sendsOf({ effects }: Moment): { readonly to: NodeId; readonly message: Talk }[] {
  return effects.filter((effect) => effect.type === 'send');
}

export function timersOf({ effects }: Moment): { readonly id: string; readonly after: number }[] {
  return effects.filter((effect) => effect.type === 'timer');
}

/** What a moment brought the node to hear. */
export function heardIn({ event }: Pick<Moment, 'event'>): readonly Update[] {
  if (event.type === 'write') return [event.update];
  return event.type === 'message' ? (event.message.updates ?? []) : [];
}

/** The moments from the last one back to the first event. */
export function* backFrom(last: Moment | undefined): Generator<Moment> {
  for (let moment = last; moment?.before !== undefined; moment = moment.before) yield moment;
}

/** The beginning of the round that `moment` is in; undefined before the first one. */
export function roundOf(moment: Moment | undefined): Moment | undefined {
  for (const each of backFrom(moment)) if (each.event.type === 'round') return each;
  return undefined;
}

/** The rule of step 03: does `update` win? */
export function wins(update: Version, current: Version | undefined): boolean {
  if (current === undefined || update.version !== current.version)
    return update.version > (current?.version ?? -Infinity);
  return update.writer > current.writer;
}

/** Is it the same version of the same key? */
export function isSame(one: Partial<Version> | undefined, other: Partial<Version> | undefined): boolean {
  return one?.key === other?.key && one?.version === other?.version && one?.writer === other?.writer;
}
