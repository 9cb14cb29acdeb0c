/** Keeps the learner's activity in the browser's storage. The tour's script and the workshop's each have a store. */
import { ActivityStore } from '../../../src/learner/model/record/activity-store.ts';
import type { Change } from '../../../src/learner/model/record/activity.ts';
import { playgroundStorage, type PlaygroundStorage } from '../../../src/learner/model/record/playground-activity.ts';
import { STORAGE_PREFIX } from '../../../src/platform/storage-item.ts';

export const ACTIVITY_KEY = 'record';
const ITEM = STORAGE_PREFIX + ACTIVITY_KEY;
/** The tour's store may find the damage, but only the workshop can say so. */
const UNANNOUNCED_DAMAGE = `${ITEM}.damaged`;
/** The `storage` event reaches only other tabs. */
const CHANGED = 'rumor-activity';

export const activityStore = new ActivityStore({
  read: () => localStorage.getItem(ITEM) ?? undefined,
  write: (text) => localStorage.setItem(ITEM, text),
  putAside(text) {
    localStorage.setItem(`${ITEM}.unreadable`, text);
    localStorage.setItem(UNANNOUNCED_DAMAGE, '');
  },
  isFull: (error) => error instanceof Error && error.name === 'QuotaExceededError',
});

let wasDamaged = false;

/** Whether a damaged record has been put aside since an earlier page last asked. */
export function wasRecordDamaged(): boolean {
  try {
    wasDamaged ||= localStorage.getItem(UNANNOUNCED_DAMAGE) !== null;
    localStorage.removeItem(UNANNOUNCED_DAMAGE);
  } catch {
    // Without storage, there is no record.
  }
  return wasDamaged;
}

/** Also passes the change to the page's other store, which would not see it if storage refused it. */
export function addActivity(change: Change): void {
  if (Object.keys(change).length > 0) dispatchEvent(new CustomEvent(CHANGED, { detail: change }));
}

export function onActivity(listener: () => void): void {
  addEventListener(CHANGED, () => queueMicrotask(listener));
  addEventListener('storage', ({ key }) => {
    if (key === ITEM) listener();
  });
}

export function storageOfPlayground(id: string): PlaygroundStorage {
  return playgroundStorage({ read: () => activityStore.read(), add: addActivity }, id, onActivity);
}

addEventListener(CHANGED, (event) => activityStore.add((event as CustomEvent<Change>).detail));
addEventListener('storage', ({ key, newValue }) => {
  // Two tabs may have saved at once. Clearing the site's data must not be undone, though.
  if (key === ITEM && newValue !== null) activityStore.save();
});
