import type { Entry } from '../archives/entry.ts';
import { isOfAnExport } from './lms-exports.ts';
import { MOST_ARCHIVE } from '../archives/limits.ts';
import { itemOf } from './part.ts';
import { zipEntries } from '../archives/zip.ts';

/** Exports that also lie there unpacked, with all their files, as after a double click. Everybody would be two. */
export function unpackedAmong(entries: readonly Entry[]): Entry[] {
  const paths = entries.map((entry) => itemOf(entry).parts);
  const folders = new Set(paths.filter((parts) => isOfAnExport(parts[1] ?? '')).map(([folder]) => `${folder}.zip`));
  const there = new Set(folders.size === 0 ? [] : entries.map(({ name }) => name.normalize()));
  return entries.filter(({ name, kind, bytes }) => {
    if (kind !== 'file' || !folders.has(name)) return false;
    try {
      const files = zipEntries(bytes(MOST_ARCHIVE)).filter((each) => each.kind === 'file');
      return files.every((each) => there.has(`${name.slice(0, -'.zip'.length)}/${each.name}`.normalize()));
    } catch {
      return false;
    }
  });
}
