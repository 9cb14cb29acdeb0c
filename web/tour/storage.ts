/** The little that the first screen and the tour keep. The workshop's store has not loaded yet when they start. */
import { PREFIX, VERSION } from '../page/storage-format.ts';

export function recall(key: string): unknown {
  try {
    return JSON.parse(localStorage.getItem(PREFIX + key) ?? '{}').value;
  } catch {
    return undefined;
  }
}

export function remember(key: string, value: unknown): void {
  try {
    localStorage.setItem(PREFIX + key, JSON.stringify({ version: VERSION, value }));
  } catch {
    // Everything works without storage, and the address still has the tour's place.
  }
}
