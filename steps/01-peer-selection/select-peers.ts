/**
 * Step 01: peer selection.
 *
 * In every round, a node picks a few peers at random to gossip with.
 */
import type { NodeId, SelectPeers } from '../../src/gossip/types.ts';

/**
 * Return `fanout` distinct members, never `self`, in any order, or all the others if there are too few. Every choice
 * must be equally likely. `members` includes `self` and is shared, so don't modify it. Use `random.int(n)`, which
 * returns an integer from 0 to n - 1, instead of `Math.random`. That makes runs reproducible.
 *
 * Bonus task: make it as fast with 4,000 members as with 40.
 */
export const selectPeers: SelectPeers = (self, members, fanout, random) => {
  // --- your code starts here: pick random peers ---
  throw new Error('TODO step 01: pick random peers');
  // --- your code ends here ---
};

/** Indexes into the members other than `self`, without copying. `index` runs from 0 to `members.length - 2`. */
function otherAt(index: number, self: NodeId, members: readonly NodeId[]): NodeId {
  const member = members[index]!;
  return member === self ? members[members.length - 1]! : member;
}
