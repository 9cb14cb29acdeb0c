import type { StoringNode, World } from '../gossip/types.ts';
import { ROUND } from '../host/node/round.ts';
import type { ClusterCode } from './code.ts';

const RETRY_INTERVAL = 10 * ROUND;

/**
 * Keeps syncing with seeds at which no live member is known. Step 08 stops at the first reply, so groups that formed
 * around different seeds would never meet, and a replaced seed would stay alone.
 */
export function retrySeeds(
  node: StoringNode,
  world: World,
  encode: ClusterCode['encode'],
  seeds: readonly string[],
): void {
  let turn = 0;
  const retry = (): void => {
    world.after(RETRY_INTERVAL, retry);
    const updates = node.readAll();
    const live = updates.filter(
      ({ key, writer }) => key === `address/${writer}` && node.beliefs?.get(writer) !== 'dead',
    );
    const connected = new Set(live.flatMap(({ value }) => value.split(' ')));
    const missing = seeds.filter((seed) => !connected.has(seed));
    if (missing.length === 0) return;
    const digest = { type: 'digest', versions: updates.map(({ key, version, writer }) => ({ key, version, writer })) };
    world.send(missing[turn++ % missing.length]!, encode(digest));
  };
  world.after(RETRY_INTERVAL, retry);
}
