import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { isArchive, MOST_ARCHIVE } from '../archives/limits.ts';
import { zipEntries } from '../../../src/platform/archives/zip.ts';
import { isLmsName } from './lms-exports.ts';
import { ownerKey } from './group-by-name.ts';
import { itemOf } from '../../../src/course/source/archived-steps.ts';

const STEP_FOLDERS = new Set(['steps', ...ALL_STEPS.map(({ folder }) => folder)]);

/**
 * Files next to a learner's steps normally belong to that learner, but an instructor may have unzipped one submission
 * among the others. Next to several learners' archives, the steps therefore become a separate row. In a checkout of the
 * workshop, the archives are only reported as skipped.
 */
export function separateExtractedSteps(entries: readonly Entry[], onSkip: (name: string) => void): readonly Entry[] {
  const isInStepFolder = (entry: Entry): boolean => STEP_FOLDERS.has(itemOf(entry).parts[0] ?? '');
  if (!entries.some(isInStepFolder)) return entries;
  const archives = entries.map(({ name }) => name).filter((name) => isArchive(name) && !/^\.|[\\/]/.test(name));
  const people = new Set(archives.flatMap((name) => ownerKey([name]) ?? []));
  if (people.size > 1 && !entries.some(({ name }) => name === 'package.json'))
    return entries.map((entry) => (isInStepFolder(entry) ? { ...entry, name: `unzipped steps/${entry.name}` } : entry));
  for (const name of archives) onSkip(name);
  return entries;
}

/** Finds LMS exports that were also fully extracted in place. Reading both would list every learner twice. */
export function findExtractedExports(entries: readonly Entry[]): Entry[] {
  const paths = entries.map((entry) => itemOf(entry).parts);
  const folders = new Set(paths.filter((parts) => isLmsName(parts[1] ?? '')).map(([folder]) => `${folder}.zip`));
  const existing = new Set(folders.size === 0 ? [] : entries.map(({ name }) => name.normalize()));
  return entries.filter(({ name, kind, bytes }) => {
    if (kind !== 'file' || !folders.has(name)) return false;
    try {
      const files = zipEntries(bytes(MOST_ARCHIVE)).filter((each) => each.kind === 'file');
      return files.every((each) => existing.has(`${name.slice(0, -'.zip'.length)}/${each.name}`.normalize()));
    } catch {
      return false;
    }
  });
}
