import type { NodeId } from '../gossip/types.ts';
import type { TraceEvent } from '../host/node/trace.ts';

/** Reads off a trace how often somebody who is up believes somebody dead who is up, too. */
export class WrongPairs {
  /** For each believer, whom it believes dead. */
  readonly #dead = new Map<NodeId, Set<NodeId>>();
  readonly #down = new Set<NodeId>();

  readonly listen = (event: TraceEvent): void => {
    switch (event.type) {
      case 'believes':
        this.#believes(event.node, event.peer, event.belief === 'dead');
        break;
      case 'crashed':
      case 'left':
        this.#down.add(event.node);
        break;
      case 'recovered':
      case 'restarted':
      case 'joined':
        this.#down.delete(event.node);
        break;
    }
  };

  /** How many there are by now. */
  get now(): number {
    let pairs = 0;
    for (const [node, peers] of this.#dead) {
      if (this.#down.has(node)) continue;
      for (const peer of peers) if (!this.#down.has(peer)) pairs++;
    }
    return pairs;
  }

  #believes(node: NodeId, peer: NodeId, dead: boolean): void {
    let peers = this.#dead.get(node);
    if (peers === undefined) this.#dead.set(node, (peers = new Set()));
    if (dead) peers.add(peer);
    else peers.delete(peer);
  }
}
