import type { Replica } from '../../../src/course/challenge/json-node.ts';
import type { GossipEvent, NodeSetup, Update } from '../../../src/gossip/types.ts';
import { sortsAfter } from '../../../src/platform/tuple-order.ts';

/** The scorecard's baseline: every node forwards each new update to every peer, once. */
export function createFloodingNode({ id, members }: NodeSetup): Replica {
  const peers = members.filter((member) => member !== id);
  const store = new Map<string, Update>();
  const outbox: Update[] = [];

  function write(update: Update): void {
    const current = store.get(update.key);
    if (current && !sortsAfter([update.version, update.writer], [current.version, current.writer])) return;
    store.set(update.key, update);
    outbox.push(update);
  }

  return {
    write,
    read: (key) => store.get(key),
    handle(event: GossipEvent) {
      if (event.type === 'message') event.message.updates?.forEach(write);
      if (event.type !== 'round' || outbox.length === 0) return [];
      const message = { type: 'push', updates: outbox.splice(0) };
      return peers.map((to) => ({ type: 'send', to, message }));
    },
  };
}
