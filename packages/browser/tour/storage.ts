/** The little that the first screen and the tour keep. The workshop's store has not loaded yet when they start. */
import * as v from 'valibot';
import { decodeItem, encodeItem, STORAGE_PREFIX } from '../../../src/platform/storage-item.ts';

/** What storage has refused. It lasts until the page is closed. */
const unsaved = new Map<string, unknown>();

export function recall(key: string): unknown {
  if (unsaved.has(key)) return unsaved.get(key);
  try {
    return decodeItem(v.unknown(), localStorage.getItem(STORAGE_PREFIX + key));
  } catch {
    return undefined;
  }
}

export function remember(key: string, value: unknown): void {
  try {
    localStorage.setItem(STORAGE_PREFIX + key, encodeItem(value));
    unsaved.delete(key);
  } catch {
    unsaved.set(key, value);
  }
}
