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
  // Your later steps may have taken `self` out already. Most lists have it at its own number, which saves the search.
  const hasSelf = members[self] === self || members.includes(self);
  const others = members.length - (hasSelf ? 1 : 0);
  const count = Math.min(fanout, others);
  const chosen: NodeId[] = [];
  // Floyd's sampling: the range grows by one a pass, and a draw that was taken yields to the newcomer.
  for (let last = others - count; last < others; last++) {
    const drawn = otherAt(random.int(last + 1), self, members);
    chosen.push(chosen.includes(drawn) ? otherAt(last, self, members) : drawn);
  }
  return chosen;
  // --- your code ends here ---
};

/** Indexes the members without `self`, and copies nothing. `index` goes from 0 to `members.length - 2`. */
function otherAt(index: number, self: NodeId, members: readonly NodeId[]): NodeId {
  const member = members[index]!;
  return member === self ? members[members.length - 1]! : member;
}
