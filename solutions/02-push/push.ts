/**
 * Step 02: push gossip.
 *
 * Once per round, a node pushes every update it knows to a few peers. It stores the updates it receives and passes
 * them on from the next round.
 */
import type { Effect, GossipEvent, GossipNode, Merge, NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { selectPeers } from '../01-peer-selection/select-peers.ts';

export type Push = { readonly type: 'push'; readonly updates: readonly Update[] };

/**
 * Send `updates`, if there are any, to the peers that your `selectPeers` picks with `setup.id`, `setup.members`,
 * `setup.fanout` and `setup.random`. To send, return one effect per peer:
 * `{ type: 'send', to: 7, message: { type: 'push', updates: [...] } }`. A receiver may modify what it gets, so give
 * each message its own copy of every update: `{ ...update }`.
 */
export function push(setup: NodeSetup, updates: readonly Update[]): Effect<Push>[] {
  // --- your code starts here: send each chosen peer its own copy of the updates ---
  if (updates.length === 0) return [];
  const peers = selectPeers(setup.id, setup.members, setup.fanout, setup.random);
  return peers.map((to) => ({
    type: 'send',
    to,
    // Copying field by field is several times faster in V8 than { ...update }.
    message: { type: 'push', updates: updates.map(({ key, value, version, writer }) => ({ key, value, version, writer })) },
  }));
  // --- your code ends here ---
}

class PushNode implements GossipNode<Push> {
  readonly id: NodeId;
  private readonly setup: NodeSetup;
  private readonly merge: Merge;
  private readonly known = new Map<string, Update>();

  constructor(setup: NodeSetup, merge: Merge) {
    this.id = setup.id;
    this.setup = setup;
    this.merge = merge;
  }

  /**
   * Return the effects of one event, or `[]`. `event.type` is `'round'`, `'message'` or `'timer'`. In a round, call
   * `push` with `this.setup` and all the values in the Map `this.known`. A message is
   * `{ type: 'message', from: 3, message: { type: 'push', updates: [...] } }`: store its updates with
   * `this.merge(this.known, updates)`, and send nothing yet. Ignore timers.
   */
  handle(event: GossipEvent<Push>): Effect<Push>[] {
    // --- your code starts here: push each round, and merge incoming updates ---
    switch (event.type) {
      case 'round':
        return push(this.setup, [...this.known.values()]);
      case 'message':
        this.merge(this.known, event.message.updates);
        return [];
      case 'timer':
        return [];
    }
    // --- your code ends here ---
  }

  write(update: Update): void {
    this.merge(this.known, [update]);
  }

  read(key: string): Update | undefined {
    return this.known.get(key);
  }

  isHot(key: string): boolean {
    return this.known.has(key);
  }

  get idle(): boolean {
    return this.known.size === 0;
  }
}

/** Keeps the first update it receives for each key. Step 03 shows why that isn't enough, and replaces it. */
export const firstHeard: Merge = (known, incoming) => {
  const news = incoming.filter((update) => !known.has(update.key));
  for (const update of news) known.set(update.key, update);
  return news;
};

export function createNode(setup: NodeSetup, merge: Merge = firstHeard): GossipNode<Push> {
  return new PushNode(setup, merge);
}
