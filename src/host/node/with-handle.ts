import type { GossipNode, Message, NodeId, Update } from '../../gossip/types.ts';

/** Wraps a node to intercept its events. An invalid node is returned unchanged, for the simulator to reject. */
export function withHandle<M extends Message>(node: GossipNode<M>, handle: GossipNode<M>['handle']): GossipNode<M> {
  return typeof node?.handle === 'function' ? new WrappedNode(node, handle) : node;
}

/** A class, so that the thousand nodes of a run share their methods. */
class WrappedNode<M extends Message> implements GossipNode<M> {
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
