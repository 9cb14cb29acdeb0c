/**
 * Step 04: rumor mongering.
 *
 * A node spreads a rumor only while it is hot. Each receiver replies whether it was news. After `k` redundant pushes
 * in a row, the rumor cools: the node keeps the update but stops spreading it.
 */
import type { Effect, GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { push, type Push } from '../02-push/push.ts';
import { merge } from '../03-merge/merge.ts';

/** The reply to one update in a push: was it news to the receiver? */
export type Feedback = {
  readonly type: 'feedback';
  readonly key: string;
  readonly version: number;
  readonly writer: NodeId;
  readonly news: boolean;
};

/** An update that this node is still spreading. */
interface Rumor {
  readonly update: Update;
  /** The number of redundant pushes in a row. */
  unnecessary: number;
  /** True during the round in which this node learned the update. */
  fresh: boolean;
}

class RumorNode implements StoringNode<Push | Feedback> {
  readonly id: NodeId;
  private readonly setup: NodeSetup;
  private readonly known = new Map<string, Update>();
  private hot: Rumor[] = [];

  constructor(setup: NodeSetup) {
    this.id = setup.id;
    this.setup = setup;
  }

  handle(event: GossipEvent<Push | Feedback>): Effect<Push | Feedback>[] {
    switch (event.type) {
      case 'round':
        for (const rumor of this.hot) rumor.fresh = false;
        return this.spread();
      case 'message':
        if (event.message.type === 'push') return this.hear(event.from, event.message.updates);
        this.judge(event.message);
        return [];
      case 'timer':
        return [];
    }
  }

  /**
   * At the start of a round, send each chosen peer one message with the `update` of every rumor in `this.hot`. Use
   * your `push` from step 02, which needs `this.setup`.
   */
  private spread(): Effect<Push>[] {
    // --- your code starts here: push the hot rumors ---
    throw new Error('TODO step 04: push the hot rumors');
    // --- your code ends here ---
  }

  /**
   * A push has arrived. Pass its updates to `this.learn`, and then reply to each with a `Feedback`:
   * `{ type: 'send', to, message: { type: 'feedback', key, version, writer, news } }`. An update counts as news while
   * `this.rumorAbout` finds a `fresh` rumor for it, so two senders in the same round can both be told "news".
   */
  private hear(from: NodeId, updates: readonly Update[]): Effect<Feedback>[] {
    // --- your code starts here: learn the updates and send feedback ---
    throw new Error('TODO step 04: learn the updates and send feedback');
    // --- your code ends here ---
  }

  /**
   * A peer has replied to your push. Find the rumor with `this.rumorAbout`. If it was `news`, reset its counter,
   * `unnecessary`. Otherwise, ask `this.losesInterest` whether to remove it from `this.hot`. Ignore late feedback for
   * rumors that are no longer hot.
   */
  private judge(feedback: Feedback): void {
    // --- your code starts here: handle feedback and drop cooled rumors ---
    throw new Error('TODO step 04: handle feedback and drop cooled rumors');
    // --- your code ends here ---
  }

  /**
   * Count one more redundant push in `rumor.unnecessary`, and return true once there have been `this.setup.k` in a row.
   */
  private losesInterest(rumor: Rumor): boolean {
    // --- your code starts here: decide whether the rumor cools ---
    throw new Error('TODO step 04: decide whether the rumor cools');
    // --- your code ends here ---
  }

  /** Merges using your step 03. Each new update becomes hot, replacing any older rumor for the same key. */
  private learn(updates: readonly Update[]): void {
    const keysBefore = this.known.size;
    const news = merge(this.known, updates);
    // A new key has no older rumor, which saves a search through all of them.
    const areAllKeysNew = this.known.size === keysBefore + news.length;
    for (const update of news) {
      const older = areAllKeysNew ? -1 : this.hot.findIndex((rumor) => rumor.update.key === update.key);
      if (older !== -1) this.hot.splice(older, 1);
      this.hot.push({ update, unnecessary: 0, fresh: true });
    }
  }

  /** The hot rumor with exactly this key, version and writer. */
  private rumorAbout({ key, version, writer }: Pick<Update, 'key' | 'version' | 'writer'>): Rumor | undefined {
    for (const rumor of this.hot) {
      const { update } = rumor;
      if (update.key === key && update.version === version && update.writer === writer) return rumor;
    }
    return undefined;
  }

  write(update: Update): void {
    this.learn([update]);
  }

  read(key: string): Update | undefined {
    return this.known.get(key);
  }

  readAll(): Update[] {
    return [...this.known.values()];
  }

  forget(key: string): void {
    this.known.delete(key);
    this.hot = this.hot.filter((rumor) => rumor.update.key !== key);
  }

  isHot(key: string): boolean {
    return this.hot.some((rumor) => rumor.update.key === key);
  }

  get idle(): boolean {
    return this.hot.length === 0;
  }
}

/*
 * Bonus task, for after your tests pass: implement the other variants of `this.setup.decay`.
 *
 * - `spread`: a blind `this.setup.decay` has no feedback, so count each push as redundant as soon as you send it.
 * - `hear`: with a blind `this.setup.decay`, send no feedback.
 * - `judge`: with a blind `this.setup.decay`, ignore all feedback.
 * - `losesInterest`: with a coin `this.setup.decay`, return true with probability 1/k, using `this.setup.random`.
 */

export function createNode(setup: NodeSetup): StoringNode<Push | Feedback> {
  return new RumorNode(setup);
}
