import type { Update } from '../../src/gossip/types.ts';
import { numbered } from './show.ts';

/** A 48-bit node ID, as the take-home library uses. Its low 32 bits are all zero. */
export const LARGE_ID = 2 ** 47;

export const WHY_LARGE_ID = 'real node IDs can have 48 bits. Bitwise operators and 32-bit arrays truncate them';

/** Updates for more keys than any simulated run has. */
export function manyUpdates(): Update[] {
  return numbered(260).map((n) => ({ key: `key ${n}`, value: 'a', version: 1, writer: 4 }));
}
