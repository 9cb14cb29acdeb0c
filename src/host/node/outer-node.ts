import type { Belief, Effect, GossipEvent, Message, NodeId, StoringNode, Update } from '../../gossip/types.ts';

/** Wraps a node. A subclass handles the events, and everything else is passed on unless it overrides that too. */
export abstract class OuterNode<M extends Message> implements StoringNode<M> {
  readonly id: NodeId;
  readonly #inner: StoringNode<M>;

  constructor(inner: StoringNode<M>) {
    this.id = inner.id;
    this.#inner = inner;
  }

  /** An accessor, so that it does not appear among the fields that a learner inspects. */
  protected get inner(): StoringNode<M> {
    return this.#inner;
  }

  abstract handle(event: GossipEvent<M>): Effect<M>[];

  write(update: Update): void {
    this.inner.write(update);
  }

  read(key: string): Update | undefined {
    return this.inner.read(key);
  }

  readAll(): Update[] {
    return this.inner.readAll();
  }

  forget(key: string): void {
    this.inner.forget(key);
  }

  isHot(key: string): boolean {
    return this.inner.isHot(key);
  }

  get beliefs(): ReadonlyMap<NodeId, Belief> {
    return this.inner.beliefs ?? new Map();
  }
}
