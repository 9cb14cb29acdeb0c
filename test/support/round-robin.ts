import type { NodeId } from '../../src/gossip/types.ts';

/**
 * Checks that probes are round-robin. If each pass visits every peer once, in any order, no peer is probed three times
 * while another waits.
 */
export class RoundRobinCheck {
  /** For each peer, how often every other peer has been probed since its own last probe. */
  readonly #since: Map<NodeId, Map<NodeId, number>>;

  constructor(peers: readonly NodeId[]) {
    this.#since = new Map(peers.map((peer) => [peer, new Map()]));
  }

  get peers(): NodeId[] {
    return [...this.#since.keys()];
  }

  has(peer: NodeId | undefined): boolean {
    return peer !== undefined && this.#since.has(peer);
  }

  add(peer: NodeId): void {
    if (!this.has(peer)) this.#since.set(peer, new Map());
  }

  remove(peer: NodeId): void {
    this.#since.delete(peer);
  }

  /** Records a probe of `target`. Returns a peer that was skipped, if any. */
  take(target: NodeId): NodeId | undefined {
    this.#since.get(target)?.clear();
    let passedOver: NodeId | undefined;
    for (const [peer, since] of this.#since) {
      if (peer === target) continue;
      const times = (since.get(target) ?? 0) + 1;
      since.set(target, times);
      if (times > 2) passedOver = peer;
    }
    return passedOver;
  }
}
