/**
 * Step 01: whom to call.
 *
 * In every round, a node calls a few others. Chance decides who they are.
 */
import type { NodeId, SelectPeers } from '../../src/gossip/types.ts';

/**
 * Chooses `fanout` members, or all others if there are not that many. Never `self`, nobody twice, and each choice is
 * equally likely, in any order. `members` includes `self`. The whole node uses that list, so leave it as it is.
 * Chance comes from `random` alone.
 *
 * Further task: be as quick in a group of 4,000 as in one of 40.
 */
export const selectPeers: SelectPeers = (self, members, fanout, random) => {
  // --- your code starts here: choose the peers to call ---
  throw new Error('TODO step 01: choose the peers to call');
  // --- your code ends here ---
};

/** Indexes the members without `self`, and copies nothing. `index` goes from 0 to `members.length - 2`. */
function otherAt(index: number, self: NodeId, members: readonly NodeId[]): NodeId {
  const member = members[index]!;
  return member === self ? members[members.length - 1]! : member;
}
