/**
 * Step 11: flooding. A node forwards each new update once, to every other node.
 *
 * Fill in `flood`. The rest of the node is provided.
 */
import type { Effect, GossipNode, NodeSetup, Update } from '../../src/gossip/types.ts';
import type { Push } from '../02-push/push.ts';
import { merge } from '../03-merge/merge.ts';

/** Return one push with `news` for each member except this node, or no message if there is no news. */
export function flood(setup: NodeSetup, news: readonly Update[]): Effect<Push>[] {
  // --- your code starts here: send the news to every peer ---
  if (news.length === 0) return [];
  const peers = setup.members.filter((member) => member !== setup.id);
  return peers.map((to) => ({ type: 'send', to, message: { type: 'push', updates: [...news] } }));
  // --- your code ends here ---
}

export function createNode(setup: NodeSetup): GossipNode<Push> {
  const known = new Map<string, Update>();
  /** What this node has learned since its last round. */
  const news: Update[] = [];
  return {
    id: setup.id,
    write: (update) => void news.push(...merge(known, [update])),
    read: (key) => known.get(key),
    isHot: (key) => news.some((update) => update.key === key),
    get idle() {
      return news.length === 0;
    },
    handle(event) {
      if (event.type === 'message') news.push(...merge(known, event.message.updates));
      return event.type === 'round' ? flood(setup, news.splice(0)) : [];
    },
  };
}
