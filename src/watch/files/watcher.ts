import { watch, type FSWatcher } from 'node:fs';
import { dirname } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';

/** Tells about files whose content changed, and stops. */
export interface Watcher {
  close(): void;
}

/** The text of each file, or undefined if it cannot be read. */
type Contents = ReadonlyMap<string, string | undefined>;

/** A save may come as several events (truncate, write, rename): wait until so many milliseconds are quiet. */
const SETTLE = 8;
/** Once no file is truncated or missing, the save is almost certainly complete. If not, another event follows. */
const SETTLE_WHEN_COMPLETE = 1;
const POLL = 250;
/** Even where events work, one may be lost; a slow look now and then finds it. */
const SAFETY_NET = 2000;

/**
 * Watches files by watching their folders, so that editors which save by rename are noticed, and
 * compares contents, so that a touch without a change is not. `poll` is for file systems without events.
 * `discover` lists further files, which may come and go. One in a new folder is found by the slow look.
 */
export function watchFiles(
  files: readonly string[],
  poll: boolean,
  onChange: (changed: readonly string[]) => void,
  discover: () => readonly string[] = () => [],
): Watcher {
  const contents = new Map([...files, ...tryListing(discover)].map((file) => [file, readIfThere(file)]));
  let timer: NodeJS.Timeout | undefined;
  const readAll = (): Contents =>
    new Map([...contents.keys(), ...tryListing(discover)].map((file) => [file, readIfThere(file)]));
  const look = (now = readAll()): void => {
    const changed = [...now.keys()].filter((file) => now.get(file) !== contents.get(file));
    for (const file of changed) contents.set(file, now.get(file));
    if (changed.length > 0) onChange(changed);
  };
  const checkAfterSave = (): void => {
    const now = readAll();
    const isSaveInProgress = [...contents].some(([file, text]) => text && !now.get(file));
    if (isSaveInProgress) timer = setTimeout(look, SETTLE);
    else look(now);
  };
  const soon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(checkAfterSave, SETTLE_WHEN_COMPLETE);
  };
  const folders = new Set([...contents].flatMap(([file, text]) => (files.includes(file) || text !== undefined ? dirname(file) : [])));
  const watchers = poll ? [] : [...folders].flatMap((folder) => watchFolder(folder, soon));
  const everywhere = watchers.length === folders.size;
  const interval = setInterval(look, everywhere ? SAFETY_NET : POLL);
  return {
    close() {
      clearTimeout(timer);
      clearInterval(interval);
      for (const watcher of watchers) watcher.close();
    },
  };
}

/** An editor may replace or lock a file while it is being listed. The next look finds it. */
function tryListing(list: () => readonly string[]): readonly string[] {
  try {
    return list();
  } catch {
    return [];
  }
}

/** A folder that cannot be watched is looked at instead. */
function watchFolder(folder: string, onEvent: () => void): FSWatcher[] {
  try {
    const watcher = watch(folder, onEvent);
    watcher.on('error', () => watcher.close());
    return [watcher];
  } catch {
    return [];
  }
}
