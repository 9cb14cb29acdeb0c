/** The little that the first screen and the tour keep. The workshop's store has not loaded yet when they start. */
import * as v from 'valibot';
import { decodeItem, encodeItem, STORAGE_PREFIX } from '../../src/platform/storage-item.ts';

export function recall(key: string): unknown {
  try {
    return decodeItem(v.unknown(), localStorage.getItem(STORAGE_PREFIX + key));
  } catch {
    return undefined;
  }
}

export function remember(key: string, value: unknown): void {
  try {
    localStorage.setItem(STORAGE_PREFIX + key, encodeItem(value));
  } catch {
    // Everything works without storage, and the address still has the tour's place.
  }
}
