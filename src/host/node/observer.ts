import type { Belief, GossipNode, Message, NodeId, Update } from '../../gossip/types.ts';
import { brief } from '../../platform/text/brief.ts';
import { NodeFault } from './node-fault.ts';
import type { Happening, TraceEvent, TraceListener } from './trace.ts';

const FEW_KEYS = 8;

/**
 * Notices what changed inside a node while it handled an event, by looking before and after.
 *
 * Nodes need not report on themselves, so a learner's code is watched exactly like ours. A run that
 * nobody listens to has no observer, and pays nothing.
 *
 * Throws a {@link NodeFault} when looking inside a node throws, or shows what nobody can read.
 */
export class Observer {
  round = 0;
  at = 0;
  /** Checking every hot key after every event is costly. Turn this off if the listener ignores `cooled` events. */
  tracksCooling = true;
  readonly #listener: TraceListener;
  readonly #hot: Set<string>[];
  readonly #beliefs: Map<NodeId, Belief>[];
  readonly #first: NodeId;

  /** For so many nodes, with ids from `first` on. */
  constructor(nodes: number, listener: TraceListener, first: NodeId = 0) {
    this.#listener = listener;
    this.#first = first;
    this.#hot = Array.from({ length: nodes }, () => new Set<string>());
    this.#beliefs = Array.from({ length: nodes }, () => new Map<NodeId, Belief>());
  }

  tell(what: Happening): void {
    this.#listener({ round: this.round, at: this.at, ...what } as TraceEvent);
  }

  /** Most events are sends and deliveries, and building them directly is faster than the spread in `tell`. */
  tellSent(from: NodeId, to: NodeId, message: Message, bytes?: number): void {
    this.#listener({ round: this.round, at: this.at, type: 'sent', from, to, message, bytes });
  }

  tellDelivered(from: NodeId, to: NodeId, message: Message, news: number): void {
    this.#listener({ round: this.round, at: this.at, type: 'delivered', from, to, message, news });
  }

  /** What `node` knows under the keys of `updates`; compared by {@link news} afterwards. */
  remember(node: GossipNode, updates: readonly Pick<Update, 'key'>[]): readonly (Update | undefined)[] {
    return updates.map(({ key }) => this.read(node, key));
  }

  /** What `node` knows now, under the keys of `updates`, that it did not know `before`: one for a key. */
  news(node: GossipNode, updates: readonly Pick<Update, 'key'>[], before: readonly (Update | undefined)[]): Update[] {
    const found: Update[] = [];
    if (updates.length === 0) return found;
    const seen = new Set<string>();
    for (let i = 0; i < updates.length; i++) {
      const { key } = updates[i]!;
      if (seen.has(key)) continue;
      seen.add(key);
      const now = this.read(node, key);
      if (now !== undefined && !isSameUpdate(now, before[i])) found.push(now);
    }
    return found;
  }

  /** Tells what `node` learned, and of each update that it does not spread, that it has cooled. */
  learned(node: GossipNode, news: readonly Update[], from?: NodeId): void {
    const hot = this.#hot[node.id - this.#first]!;
    for (const update of news) {
      const { key } = update;
      this.tell({ type: 'learned', node: node.id, update, from });
      if (!this.tracksCooling) continue;
      if (this.#isHot(node, key)) {
        hot.add(key);
        continue;
      }
      hot.delete(key);
      this.tell({ type: 'cooled', node: node.id, key });
    }
  }

  /** Tells what `node` stopped spreading, and whom it thinks of differently. */
  settled(node: GossipNode, after?: Message & { readonly key?: string }): void {
    const hot = this.#hot[node.id - this.#first]!;
    // Checking every key after each message costs the cube of their number. The next round checks them all.
    for (const key of hot.size > FEW_KEYS && after !== undefined ? keysIn(after) : hot) {
      if (!hot.has(key) || this.#isHot(node, key)) continue;
      hot.delete(key);
      this.tell({ type: 'cooled', node: node.id, key });
    }
    this.believed(node);
  }

  /** Tells whom `node` thinks of differently, and looks at nothing else. */
  believed(node: GossipNode): void {
    const beliefs = this.#beliefsOf(node);
    if (beliefs !== undefined) this.#compareBeliefs(node, beliefs);
  }

  /** Tells that `node` begins anew: whatever it knew and believed is gone. */
  restarted(node: GossipNode, type: 'restarted' | 'joined' = 'restarted'): void {
    this.tell({ type, node: node.id });
    this.#hot[node.id - this.#first]!.clear();
    this.#compareBeliefs(node, this.#beliefsOf(node) ?? new Map());
  }

  /** What a node writes on its own (a verdict, say) reaches the trace when it is first sent. */
  sent(node: GossipNode, message: Message): void {
    if (!this.tracksCooling) return;
    const hot = this.#hot[node.id - this.#first]!;
    for (const { key } of message.updates ?? []) if (this.#isHot(node, key)) hot.add(key);
  }

  #compareBeliefs(node: GossipNode, now: ReadonlyMap<NodeId, Belief>): void {
    const before = this.#beliefs[node.id - this.#first]!;
    if (now.size === 0 && before.size === 0) return;
    for (const [peer, belief] of now) {
      if (before.get(peer) === belief) continue;
      before.set(peer, belief);
      this.tell({ type: 'believes', node: node.id, peer, belief });
    }
    if (before.size === now.size) return;
    for (const peer of before.keys()) {
      if (now.has(peer)) continue;
      before.delete(peer);
      this.tell({ type: 'believes', node: node.id, peer, belief: 'alive' });
    }
  }

  /** A copy, so that what a node changes later does not change what it knew before. */
  read(node: GossipNode, key: string): Update | undefined {
    let known: unknown;
    try {
      known = node.read(key);
    } catch (error) {
      this.#blame(node, `read(${brief(key)}) threw ${brief(error, 300)}`, error);
    }
    if (known === undefined) return undefined;
    if (typeof known !== 'object' || known === null) {
      this.#blame(node, `read(${brief(key)}) returned ${brief(known)}; it must return an update or undefined`);
    }
    return { ...known } as Update;
  }

  #isHot(node: GossipNode, key: string): boolean {
    try {
      return node.isHot(key);
    } catch (error) {
      this.#blame(node, `isHot(${brief(key)}) threw ${brief(error, 300)}`, error);
    }
  }

  #beliefsOf(node: GossipNode): ReadonlyMap<NodeId, Belief> | undefined {
    let beliefs: unknown;
    try {
      beliefs = node.beliefs;
    } catch (error) {
      this.#blame(node, `beliefs threw ${brief(error, 300)}`, error);
    }
    // A Map from another realm is no instance of ours, but prints itself as one.
    if (beliefs === undefined || beliefs instanceof Map || Object.prototype.toString.call(beliefs) === '[object Map]') {
      return beliefs as ReadonlyMap<NodeId, Belief> | undefined;
    }
    this.#blame(node, `beliefs is ${brief(beliefs)}; it must be a Map from peers to 'suspect' or 'dead'`);
  }

  #blame(node: GossipNode, sentence: string, cause?: unknown): never {
    throw new NodeFault(node.id, this.round, sentence, cause);
  }
}

function keysIn({ key, updates = [] }: Message & { readonly key?: string }): string[] {
  return key === undefined ? updates.map((update) => update.key) : [key];
}

export function isSameUpdate(a: Update, b: Update | undefined): boolean {
  return b !== undefined && a.version === b.version && a.writer === b.writer && a.value === b.value;
}
