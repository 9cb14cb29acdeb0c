/** Finds out whether a partition has split the cluster's membership in two. */
import type { NodeId } from '../gossip/types.ts';
import { isDown, latestPartitionSide } from './reading.ts';
import { BELIEF_CODES, WATCHED_KEY, type Frame, type Recording } from './recording.ts';

/** Correct code often leaves a node or two that the other side never declared dead. */
const TOLERANCE = 0.25;

export interface Split {
  /** The live nodes on each side, in the order of their IDs. The first camp has the lowest ID. */
  readonly camps: readonly [readonly NodeId[], readonly NodeId[]];
  /** Every node considers the whole other camp dead. */
  readonly isComplete: boolean;
}

/** Undefined unless each side of the latest partition considers most of the other dead, and most of its own alive. */
export function splitIn(recording: Recording, frame: Frame): Split | undefined {
  const side = new Set(latestPartitionSide(recording, frame.round));
  if (side.size === 0 || frame.falsePositives === 0) return undefined;
  const size = recording.scenario.nodes;
  const live = [...Array(size).keys()].filter((node) => !isDown(frame, node));
  const first = live.filter((node) => side.has(node) === side.has(live[0]!));
  const second = live.filter((node) => side.has(node) !== side.has(live[0]!));
  if (Math.min(first.length, second.length) < 2) return undefined;

  const { rounds, nodes, values, about } = recording.changes;
  const isDead = new Uint8Array(size * size);
  for (let i = 0; i < nodes.length && rounds[i]! <= frame.round; i++) {
    if (about[i] !== WATCHED_KEY) isDead[nodes[i]! * size + about[i]!] = Number(values[i] === BELIEF_CODES.dead);
  }
  const deadShare = (observers: readonly NodeId[], peers: readonly NodeId[]): number => {
    let count = 0;
    for (const node of observers) for (const peer of peers) count += isDead[node * size + peer]!;
    return count / (observers.length * peers.length);
  };
  const across = Math.min(deadShare(first, second), deadShare(second, first));
  const within = Math.max(deadShare(first, first), deadShare(second, second));
  if (across < 1 - TOLERANCE || within > TOLERANCE) return undefined;
  return { camps: [first, second], isComplete: across === 1 };
}
