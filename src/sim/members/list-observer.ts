/** Adds to the trace which members each node has a record of. */
import type { GossipNode, NodeId } from '../../gossip/types.ts';
import { memberKey } from '../../host/node/membership.ts';
import type { Observer } from '../../host/node/observer.ts';

export class ListObserver {
  readonly #observer: Observer;
  readonly #keys: readonly string[];
  readonly #lists: Set<NodeId>[];

  /** Founders list each other from the start, and the trace has only the changes. */
  constructor(observer: Observer, nodes: number, founders: readonly NodeId[]) {
    this.#observer = observer;
    this.#keys = Array.from({ length: nodes }, (_, node) => memberKey(node));
    this.#lists = this.#keys.map((_, node) => new Set(founders.includes(node) ? founders : []));
  }

  compare(node: GossipNode): void {
    const list = this.#lists[node.id]!;
    for (const [peer, key] of this.#keys.entries()) {
      const isListed = this.#observer.read(node, key) !== undefined;
      if (isListed === list.has(peer)) continue;
      if (isListed) list.add(peer);
      else list.delete(peer);
      this.#observer.tell({ type: 'lists', node: node.id, peer, isListed });
    }
  }
}
