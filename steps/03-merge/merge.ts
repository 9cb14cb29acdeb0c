/**
 * Step 03: last-writer-wins.
 *
 * Replicas receive the same updates in different orders, and some of them twice. To converge anyway, they must pick
 * the winner from the updates alone.
 */
import type { GossipNode, Merge, NodeSetup, Update } from '../../src/gossip/types.ts';
import { createNode as createPushNode, type Push } from '../02-push/push.ts';

/**
 * Should `update` replace `current`, which has the same key, or is undefined if the key is new? The higher `version`
 * wins, and the higher `writer` ID breaks a tie. Compare nothing else, so that every replica picks the same winner. A
 * duplicate is not newer.
 */
export function isNewer(update: Update, current: Update | undefined): boolean {
  // --- your code starts here: decide which of two updates is newer ---
  throw new Error('TODO step 03: decide which of two updates is newer');
  // --- your code ends here ---
}

/**
 * Store each update in the Map `known`, under its `key`, if it `isNewer`. Return the ones you stored, in arrival
 * order. `incoming` may hold several updates for the same key. The array and its updates are shared, so don't modify
 * them.
 */
export const merge: Merge = (known, incoming) => {
  // --- your code starts here: store the newer updates and return them ---
  throw new Error('TODO step 03: store the newer updates and return them');
  // --- your code ends here ---
};

/** Your node from step 02, using your `merge` instead of "first update wins". */
export function createNode(setup: NodeSetup): GossipNode<Push> {
  return createPushNode(setup, merge);
}
