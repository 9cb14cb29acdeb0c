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
 * Send `updates` to `setup.fanout` peers from your `selectPeers`, one message per peer. A receiver may modify what it
 * gets, so give each message its own copy of every update. If there are no updates, send nothing.
 */
export function push(setup: NodeSetup, updates: readonly Update[]): Effect<Push>[] {
  // --- your code starts here: send each chosen peer its own copy of the updates ---
  throw new Error('TODO step 02: send each chosen peer its own copy of the updates');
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
   * Handle one event. At the start of a round, `push` every update in `this.known`. When a message arrives, pass its
   * updates to `this.merge`, which decides which ones to store. Don't forward them until the next round. Ignore
   * timers: they are for later steps.
   */
  handle(event: GossipEvent<Push>): Effect<Push>[] {
    // --- your code starts here: push each round, and merge incoming updates ---
    throw new Error('TODO step 02: push each round, and merge incoming updates');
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
