import { STEPS } from '../../course/content/steps.ts';
import type { Entry } from '../archives/entry.ts';
import { isArchive } from '../archives/limits.ts';
import { keyOf } from './one-person.ts';
import { itemOf } from './part.ts';

const OF_STEPS = new Set(['steps', ...STEPS.map(({ folder }) => folder)]);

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
