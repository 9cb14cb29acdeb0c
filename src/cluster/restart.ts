/**
 * Lets a member rejoin after a restart with its clock set back. Peers send only to the address with the highest `life`
 * (the process's generation number), so a seed reports that number and the member picks a higher one.
 */
import type { NodeId, StoringNode, Update } from '../gossip/types.ts';
import type { WiredWorld } from '../wire/world.ts';
import { memberKey } from '../host/node/membership.ts';

/** Well within the six bytes that an envelope has for it. */
const MAX_LIFE = 2 ** 46;

/** Any reply ends a member's attempts to join, so this also introduces the seed. */
export function recordsForStaleJoiner(seed: StoringNode, joiner: NodeId): Update[] {
  return [joiner, seed.id].flatMap((id) => [`address/${id}`, memberKey(id)]).flatMap((key) => seed.read(key) ?? []);
}

/** Restores the node's address if a message replaces it. Only once, or two members with one ID would never stop. */
export function withAddressReclaim(world: WiredWorld, node: StoringNode): WiredWorld {
  const key = `address/${node.id}`;
  let hasReclaimed = false;
  return {
    ...world,
    listen(listener) {
      world.listen((from, bytes) => {
        const own = node.read(key);
        listener(from, bytes);
        const version = node.read(key)?.version ?? 0;
        if (hasReclaimed || own === undefined || version <= own.version || version > MAX_LIFE) return;
        hasReclaimed = true;
        // The previous life may have used the next version to say that it left.
        const life = version + 2;
        world.beginLife(life);
        node.write({ ...own, version: life });
      });
    },
  };
}
