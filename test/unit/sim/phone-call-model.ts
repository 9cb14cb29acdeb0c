import type { Random } from '../../../src/gossip/types.ts';

/**
 * The random phone call model, without messages or node code: every round, each node contacts one random peer, and
 * only nodes that had the update at the start of the round pass it on. Returns the rounds until every node has it.
 */
export function roundsToReachAll(style: 'push' | 'pull' | 'push-pull', nodes: number, random: Random): number {
  const informed = new Set([0]);
  let rounds = 0;
  while (informed.size < nodes) {
    const atStart = new Set(informed);
    for (let node = 0; node < nodes; node++) {
      const peer = (node + 1 + random.int(nodes - 1)) % nodes;
      if (style !== 'pull' && atStart.has(node)) informed.add(peer);
      if (style !== 'push' && atStart.has(peer)) informed.add(node);
    }
    rounds++;
  }
  return rounds;
}
