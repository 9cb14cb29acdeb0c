/** The browser's storage. Each item has its own key and is read afresh, so that a tab never writes back stale data. */
import * as v from 'valibot';
import { decodeItem, encodeItem, sameTypeAs, STORAGE_PREFIX } from '../../../src/platform/storage-item.ts';
import { ACTIVITY_KEY, activityStore, wasRecordDamaged } from '../shared/record-storage.ts';
import { byId } from './dom.ts';

const unsaved = new Map<string, unknown>();
/** Damaged items, and items from a newer format, are never overwritten. */
const unreadable = new Set<string>();

export function load<T>(key: string, fallback: T, schema: v.GenericSchema<unknown, T> = sameTypeAs(fallback)): T {
  return unsaved.has(key) ? (unsaved.get(key) as T) : loadStored(key, fallback, schema);
}

/** Ignores a value that could not be saved. */
export function loadStored<T>(key: string, fallback: T, schema: v.GenericSchema<unknown, T>): T {
  try {
    const text = localStorage.getItem(STORAGE_PREFIX + key);
    if (text === null) return fallback;
    const value = decodeItem(schema, text);
    if (value !== undefined) return value;
    unreadable.add(key);
  } catch {
    // Storage is blocked, which the first save reports.
  }
  updateWarning();
  return fallback;
}

/** Returns false if the value is only in memory. */
export function save(key: string, value: unknown): boolean {
  unsaved.set(key, value);
  try {
    if (!unreadable.has(key)) {
      localStorage.setItem(STORAGE_PREFIX + key, encodeItem(value));
      unsaved.delete(key);
    }
  } catch {
    // The warning says so.
  }
  updateWarning();
  return !unsaved.has(key);
}

export function keepInMemory(key: string, value: unknown): void {
  unsaved.set(key, value);
  updateWarning();
}

export function unsavedItems(): ReadonlyMap<string, unknown> {
  return unsaved;
}

export function isUnreadable(key: string): boolean {
  return unreadable.has(key);
}

/** Every readable item, by key. The activity has its own format. */
export function allItems(): Record<string, unknown> {
  const keys = [...unsaved.keys()];
  try {
    const ours = Object.keys(localStorage).filter((key) => key.startsWith(STORAGE_PREFIX));
    keys.push(...ours.map((key) => key.slice(STORAGE_PREFIX.length)).filter((key) => !key.startsWith(ACTIVITY_KEY)));
  } catch {
    // Without storage, every item is among the unsaved ones.
  }
  const items = keys.map((key) => [key, load<unknown>(key, undefined, v.unknown())] as const);
  return Object.fromEntries(items.filter(([key]) => unsaved.has(key) || !unreadable.has(key)));
}

export function isStorageRefusing(): boolean {
  return activityStore.problem?.kind === 'refused' || [...unsaved.keys()].some((key) => !unreadable.has(key));
}

export function updateWarning(): void {
  const isUnreadableWork = unreadable.size > 0 || activityStore.problem?.kind === 'newer';
  const cause = isUnreadableWork
    ? 'Some saved work is damaged or from a newer version, and was left untouched.'
    : 'Browser storage is unavailable or full.';
  const warning = `${cause} Changes may not be saved: use Download before you close this tab.`;
  const damage = 'Your saved decisions and results were damaged, so some may be missing. Your code is not affected.';
  const text = [isUnreadableWork || isStorageRefusing() ? warning : [], wasRecordDamaged() ? damage : []]
    .flat()
    .join(' ');
  // A screen reader would repeat the warning after each retry.
  if (byId('warning').textContent !== text) byId('warning').textContent = text;
}

/** A random ID, which the first call creates. `randomUUID` is missing on a page that a room serves over HTTP. */
export function storedId(key: string): string {
  const random = [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0'));
  if (load(key, '') === '') save(key, random.join(''));
  return load(key, '');
}
