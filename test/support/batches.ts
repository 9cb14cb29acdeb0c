/** Batches that hold several versions of one key, for the steps that take in a whole message at once. */
import type { Update } from '../../src/gossip/types.ts';
import { updatesText } from '../../src/host/node/notation.ts';

const VERSIONS = [
  { value: 'blue', version: 1, writer: 4 },
  { value: 'green', version: 2, writer: 4 },
  { value: 'pink', version: 3, writer: 1 },
  { value: 'red', version: 3, writer: 4 },
];

export interface Batch {
  readonly updates: readonly Update[];
  readonly newest: Update;
  /** Such as `"blue" v1 by 4 and "pink" v3 by 1`. */
  readonly text: string;
}

/** Every sequence of two to four versions of `key`, repeats included, shortest first. */
export function batchesOf(key: string): Batch[] {
  const all = VERSIONS.map((each): Update => ({ key, ...each }));
  const batches: Batch[] = [];
  let sequences = all.map((update) => [update]);
  for (let length = 2; length <= 4; length++) {
    sequences = sequences.flatMap((start) => all.map((update) => [...start, update]));
    for (const updates of sequences) {
      // Four with a repeat add time and no new ordering.
      if (length === 4 && new Set(updates).size < 4) continue;
      const newest = all.findLast((update) => updates.includes(update))!;
      batches.push({ updates, newest, text: updatesText(updates) });
    }
  }
  return batches;
}

/** Instructors' copies of earlier step tests import this. */
export function describeVersions(updates: readonly (Pick<Update, 'version' | 'writer'> | undefined)[]): string {
  return updates.map((update) => (update ? `v${update.version} by ${update.writer}` : 'nothing')).join(', ');
}
