import type { NodeId, Update } from '../../src/gossip/types.ts';
import { numbered } from './show.ts';
import { ensure } from './step-test.ts';
import { NO_EVENT } from './test-input.ts';

/** A 48-bit node ID, as the take-home library uses. Its low 32 bits are all zero. */
export const LARGE_ID = 2 ** 47;

export const WHY_LARGE_ID = 'real node IDs can have 48 bits. Bitwise operators and 32-bit arrays truncate them';

/** Updates for more keys than any simulated run has. */
export function manyUpdates(): Update[] {
  return numbered(260).map((n) => ({ key: `key ${n}`, value: 'a', version: 1, writer: 4 }));
}

/** This many fair picks miss some quarter of a cluster with probability 4·(3/4)^80, below 1e-9. */
export const ENOUGH_PICKS = 80;

/** Fails unless the picks reach every quarter of a cluster with IDs from 0 to `size` − 1. */
export function ensureEveryQuarter(role: string, picks: readonly NodeId[], size: number): void {
  const width = size / 4;
  const missed = numbered(4).findIndex((quarter) => picks.every((peer) => Math.floor(peer / width) !== quarter));
  const from = missed * width;
  ensure(missed === -1, () => ({
    given: `${picks.length} picks among ${size} nodes`,
    did: `picked no ${role} from ${from} to ${from + width - 1}`,
    about: NO_EVENT,
    expected: 'picks from every part of the cluster',
    because: 'the choice has to be uniform in a cluster of any size',
  }));
}
