import type { GossipNode, Message, NodeId, Update } from '../../gossip/types.ts';

/**
 * The same node, with somebody in between who hears each event and answers in its place. What is no node is
 * left for the simulation to refuse.
 */
export function withHandle<M extends Message>(node: GossipNode<M>, handle: GossipNode<M>['handle']): GossipNode<M> {
  return typeof node?.handle === 'function' ? new Handled(node, handle) : node;
}

/** A class, and not an object with functions of its own: a run has a thousand of them. */
class Handled<M extends Message> implements GossipNode<M> {
  readonly id: NodeId;
  readonly handle: GossipNode<M>['handle'];
  readonly #node: GossipNode<M>;

  constructor(node: GossipNode<M>, handle: GossipNode<M>['handle']) {
    this.id = node.id;
    this.handle = handle;
    this.#node = node;
  }

  write(update: Update): void {
    this.#node.write(update);
  }

  read(key: string): Update | undefined {
    return this.#node.read(key);
  }

  isHot(key: string): boolean {
    return this.#node.isHot(key);
  }

  get idle(): boolean {
    return this.#node.idle === true;
  }
}
