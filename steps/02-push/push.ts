/**
 * Step 02: a node that pushes what it knows.
 *
 * Once a round it calls a few peers and tells them everything it knows. What it hears, it
 * remembers, and tells from the next round on.
 */
import type { Effect, GossipEvent, GossipNode, Merge, NodeId, NodeSetup, Update } from '../../src/gossip/types.ts';
import { selectPeers } from '../01-peer-selection/select-peers.ts';

export type Push = { readonly type: 'push'; readonly updates: readonly Update[] };

/**
 * Sends `updates` to `setup.fanout` peers, in one message each. A receiver may change what it gets, so give each
 * message its own copy of every update. If there are no updates, send nothing.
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
   * Something has happened. When a round begins, tell peers all that you know. When a message comes, take its
   * updates in: `merge` decides what to believe. You tell them in the next round, and not before.
   * Timers are for later steps.
   */
  handle(event: GossipEvent<Push>): Effect<Push>[] {
    // --- your code starts here: push in a round, remember what a message brings ---
    throw new Error('TODO step 02: push in a round, remember what a message brings');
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

/** Believes whatever it hears first. Step 03 shows why that is not enough, and puts yours in its place. */
export const firstHeard: Merge = (known, incoming) => {
  const news = incoming.filter((update) => !known.has(update.key));
  for (const update of news) known.set(update.key, update);
  return news;
};

export function createNode(setup: NodeSetup, merge: Merge = firstHeard): GossipNode<Push> {
  return new PushNode(setup, merge);
}
