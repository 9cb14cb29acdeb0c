/** What the simulator tells a node that has a runtime of its own, as in step 08. Such a node gets no round events. */
import type { GossipNode, NodeId } from '../../gossip/types.ts';

export interface HostSettings {
  readonly seeds: readonly NodeId[];
  /** In rounds. Either may be Infinity. */
  readonly rememberDead: number;
  readonly rejoinEvery: number;
}

export type HostEvent =
  /** The process has been running since before the run began, in a cluster with `founders`. */
  | { readonly type: 'start'; readonly settings: HostSettings; readonly founders: readonly NodeId[] }
  | { readonly type: 'join'; readonly settings: HostSettings }
  | { readonly type: 'leave' }
  /** The process was paused, and the simulator has dropped its timers. */
  | { readonly type: 'resume' };

export function hasRuntime(node: GossipNode): boolean {
  return (node as { hasRuntime?: boolean }).hasRuntime === true;
}

/** Whether the node's `decode` has refused the message that it was just given. */
export function hasRejected(node: GossipNode): boolean {
  return (node as { hasRejected?: boolean }).hasRejected === true;
}

export function isHostEvent(event: { readonly type: string }): event is HostEvent {
  return ['start', 'join', 'leave', 'resume'].includes(event.type);
}

/** The call of step 08 that the event stands for. */
export function describeHostEvent(event: HostEvent): string {
  if (event.type === 'join') return `join([${event.settings.seeds.map((seed) => `'${seed}'`).join(', ')}])`;
  return { start: 'run(node, world)', leave: 'leave()', resume: 'its timers resume' }[event.type];
}
