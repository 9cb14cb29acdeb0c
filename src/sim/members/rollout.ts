/** A rolling deploy of a release whose messages have one more field. The learner's step 08 is the release before it. */
import type { Message, NodeId } from '../../gossip/types.ts';
import { NONE, type Pair } from '../kinds.ts';
import type { Knobs } from '../knobs.ts';

export type Rollout = Pick<Knobs, 'sendField' | 'readField'>;

/** A node that sends the field can also read it. */
export type Release = 'old' | 'reads' | 'sends';

export function hasRollout({ sendField, readField }: Partial<Rollout>): boolean {
  return (sendField ?? NONE) !== NONE || (readField ?? NONE) !== NONE;
}

/** The round in which a deploy reaches a node. It takes the nodes in the order of their IDs. */
export function turnOf(deploy: Pair, node: NodeId): number {
  return deploy === NONE ? Infinity : deploy[0] + node * deploy[1];
}

export function releaseOf({ sendField, readField }: Rollout, node: NodeId, round: number): Release {
  if (turnOf(sendField, node) <= round) return 'sends';
  return turnOf(readField, node) <= round ? 'reads' : 'old';
}

/** What the receiver's `decode` gets. A release that can read the field removes it first. */
export function asReceived<M extends Message>(
  rollout: Rollout,
  message: M,
  from: NodeId,
  to: NodeId,
  round: number,
): M {
  const isUnknown = releaseOf(rollout, from, round) === 'sends' && releaseOf(rollout, to, round) === 'old';
  return isUnknown ? { ...message, zone: 'a' } : message;
}

export function hasNewField(message: Message): boolean {
  return 'zone' in message;
}
