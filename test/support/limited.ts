import type { CreateNode, Message } from '../../src/gossip/types.ts';
import { withHandle } from '../../src/host/node/with-handle.ts';

/** How much the nodes of one run may send, and how much they wanted to. */
export interface Budget {
  readonly most: number;
  sent: number;
}

/**
 * Nodes that fall silent when together they have sent more than the budget allows. Code that answers
 * each message with several others would fill the memory before it could be told what is wrong.
 */
export function limited<M extends Message>(createNode: CreateNode<M>, budget: Budget): CreateNode<M> {
  return (setup) => {
    const node = createNode(setup);
    return withHandle(node, (event) => {
      if (budget.sent > budget.most) return [];
      const effects = node.handle(event);
      if (Array.isArray(effects)) budget.sent += effects.length;
      return effects;
    });
  };
}
