import { ALL_STEPS } from '../../course/content/steps.ts';
import type { Entry } from '../archives/entry.ts';
import { isArchive, MOST_ARCHIVE } from '../archives/limits.ts';
import { zipEntries } from '../archives/zip.ts';
import { isOfAnExport } from './lms-exports.ts';
import { keyOf } from './one-person.ts';
import { itemOf } from './part.ts';

const OF_STEPS = new Set(['steps', ...ALL_STEPS.map(({ folder }) => folder)]);

/**
 * What lies beside somebody's steps is theirs. But an instructor may unzip one hand-in among the others to look at
 * it: beside the archives of several people, the steps are one more row. In a checkout the archives are only named.
 */
export function withStepsApart(entries: readonly Entry[], passOver: (name: string) => void): readonly Entry[] {
  const isOfSteps = (entry: Entry): boolean => OF_STEPS.has(itemOf(entry).parts[0] ?? '');
  if (!entries.some(isOfSteps)) return entries;
  const archives = entries.map(({ name }) => name).filter((name) => isArchive(name) && !/^\.|[\\/]/.test(name));
  const people = new Set(archives.flatMap((name) => keyOf([name]) ?? []));
  if (people.size > 1 && !entries.some(({ name }) => name === 'package.json'))
    return entries.map((entry) => (isOfSteps(entry) ? { ...entry, name: `unzipped steps/${entry.name}` } : entry));
  for (const name of archives) passOver(name);
  return entries;
}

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
