/**
 * Step 04: rumors that cool.
 *
 * A node spreads an update while it is hot. Whoever is told answers whether it was news, and a node
 * that brings no news `k` times in a row loses interest: it still knows, but no longer calls.
 */
import type { Effect, GossipEvent, NodeId, NodeSetup, StoringNode, Update } from '../../src/gossip/types.ts';
import { push, type Push } from '../02-push/push.ts';
import { merge } from '../03-merge/merge.ts';

/** The answer to one update of a push: was it news to you? */
export type Feedback = {
  readonly type: 'feedback';
  readonly key: string;
  readonly version: number;
  readonly writer: NodeId;
  readonly news: boolean;
};

/** An update that this node still spreads. */
interface Rumor {
  readonly update: Update;
  /** How many contacts in a row were unnecessary. */
  unnecessary: number;
  /** Was it learned in this round? */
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
   * A round begins. Send each peer that you choose one message with all that is hot: your `push` of step 02 does that.
   *
   * Further task: with a blind `setup.decay` no answers come, so each call counts as unnecessary once it is made.
   */
  private spread(): Effect<Push>[] {
    // --- your code starts here: tell peers what is hot ---
    throw new Error('TODO step 04: tell peers what is hot');
    // --- your code ends here ---
  }

  /**
   * A push has come. Learn its updates, and send one `Feedback` for each. An update is news as long as your rumor
   * about it is `fresh`, so two callers in one round can both be told "news".
   *
   * Further task: with a blind `setup.decay`, nobody answers.
   */
  private hear(from: NodeId, updates: readonly Update[]): Effect<Feedback>[] {
    // --- your code starts here: take updates in, and answer which were news ---
    throw new Error('TODO step 04: take updates in, and answer which were news');
    // --- your code ends here ---
  }

  /**
   * A peer answers your push. If it was news, reset that rumor's count. If not, ask `losesInterest` whether to stop
   * spreading the rumor. Ignore late answers about rumors that are no longer hot.
   *
   * Further task: with a blind `setup.decay`, ignore all answers.
   */
  private judge(feedback: Feedback): void {
    // --- your code starts here: count the answers, and drop what has cooled ---
    throw new Error('TODO step 04: count the answers, and drop what has cooled');
    // --- your code ends here ---
  }

  /**
   * One more unnecessary call for this rumor. Count it, and return true once there are `setup.k` in a row.
   *
   * Further task: with a coin in `setup.decay` nothing is counted, and each call ends it with probability 1/k.
   */
  private losesInterest(rumor: Rumor): boolean {
    // --- your code starts here: decide whether one more unnecessary contact ends it ---
    throw new Error('TODO step 04: decide whether one more unnecessary contact ends it');
    // --- your code ends here ---
  }

  /** Merges with your step 03. What is news becomes hot, in place of older rumors about the same key. */
  private learn(updates: readonly Update[]): void {
    for (const update of merge(this.known, updates)) {
      const others = this.hot.filter((rumor) => rumor.update.key !== update.key);
      this.hot = [...others, { update, unnecessary: 0, fresh: true }];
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

export function createNode(setup: NodeSetup): StoringNode<Push | Feedback> {
  return new RumorNode(setup);
}
