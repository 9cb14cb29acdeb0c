/** Where the version of a client's write comes from. The host decides that, and not the node's own code. */
import type { NodeId } from '../gossip/types.ts';
import { NONE, type Pair } from './kinds.ts';

/** With `given`, the scenario states each version. */
export type VersionRule = 'given' | 'counter' | 'clock' | 'hybrid';

/** A node's clock, in seconds. A round lasts one. */
export function clockOf(fastClock: Pair, node: NodeId, round: number): number {
  return fastClock !== NONE && fastClock[0] === node ? round + fastClock[1] : round;
}

/** `held` is the version that the write replaces on its node, or 0. */
export function nextVersion(rule: Exclude<VersionRule, 'given'>, held: number, clock: number): number {
  if (rule === 'counter') return held + 1;
  return rule === 'clock' ? clock : Math.max(clock, held + 1);
}
