/** Tells the instructor which of their own changes `publish` and `kit` hand out, and which they leave out. */
import { join } from 'node:path';
import { filesIn, readText } from '../../course/content/material.ts';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { knownStarters, readManifest } from '../../course/source/edition.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { printableName } from '../../terminal/printable.ts';
import { UsageError, type Flag } from '../../terminal/usage.ts';
import { repositoryFiles } from '../kit/repository-files.ts';
import { COURSE_FILE, isExcluded, normalizePath, readCourse, type Course } from './course.ts';
import { isForStudents } from './edition-files.ts';
import { addedFiles, checksumOf, releaseFiles } from './release-files.ts';
import { STUDENT_README } from './student-pages.ts';

export const EXCLUDE_FLAG: Flag = {
  type: 'string',
  multiple: true,
  value: 'PATH',
  help: 'leave out a file or folder that students do not need; a course remembers this',
};

/** The workshop's files that a learner's commands read. */
const NEEDED = [
  /^(src|web|incidents|take-home|test\/(support|setup|earlier)|docs\/diagrams)\//,
  /^(rumor\.(js|cmd)|package(-lock)?\.json|tsconfig\.json|vitest\.config\.ts|pnpm-workspace\.yaml)$/,
  /^(README\.md|LICENSE|\.npmrc|\.gitignore|\.gitattributes)$/,
  /^(steps|solutions)\/(.+\.ts|(.+\/)?(README\.md|hints\.md|tsconfig\.json))$/,
  /^test\/\d\d-[^/]+\.test\.ts$/,
  /^docs\/(typescript|node-api|glossary|real-systems|next-steps|student-edition)\.md$/,
  /^slides\/(element\/style\.css|tsconfig\.json)$/,
];

/** The course's exclusions and the requested ones. A misspelled path is rejected, because the file would go out. */
export function exclusions(root: string, requested: readonly string[]): string[] {
  const paths = requested.map(normalizePath);
  const { files, strangers } = repositoryFiles(root);
  const shipped = releaseFiles(root);
  // Every registered step's starter is published, including an instructor's own.
  const starters = ALL_STEPS.map((step) => `steps/${fileOf(step)}`);
  const needed = files.filter(
    (name) => starters.includes(name) || (shipped.has(name) && NEEDED.some((pattern) => pattern.test(name))),
  );
  const all = [...new Set([...(readCourse(root)?.exclude ?? []), ...paths])];
  for (const path of all) {
    const matches = (name: string): boolean => isExcluded(name, [path]);
    const isRequested = paths.includes(path);
    if (isRequested && ![...files, ...strangers].some(matches)) {
      throw new UsageError(`--exclude ${path}: expected a file or folder of this repository, such as docs/exam.md`);
    }
    const lost = needed.find(matches);
    if (lost === undefined) continue;
    const advice = lost.endsWith('/hints.md') ? '. To withhold hints, use publish --hints' : '';
    if (isRequested)
      throw new UsageError(`--exclude ${path}: students need ${lost}, so it cannot be left out${advice}`);
    throw new UsageError(`${COURSE_FILE}: students need ${lost}. Remove "${path}" from "exclude"`);
  }
  return all;
}

/**
 * Returns a warning for each exclusion that matches nothing. Its file may have been renamed, so this throws instead if
 * one of the instructor's files would go out that the edition does not have yet.
 */
export function checkStaleExclusions(root: string, { folder, released, exclude = [] }: Course): string[] {
  const { files, strangers } = repositoryFiles(root);
  // Moving a folder's files can leave it behind, empty.
  const present = [...files, ...strangers.filter((name) => !name.endsWith('/') || filesIn(root, name).length > 0)];
  const stale = exclude.filter((path) => !present.some((name) => isExcluded(name, [path])));
  if (stale.length === 0) return [];
  const describe = (path: string): string => `${COURSE_FILE} excludes ${printableName(path)}, which matches no file`;
  const unpublished = addedFiles(root).filter(
    (name) => isForStudents(name, released) && !isExcluded(name, exclude) && !isFile(join(folder, name)),
  );
  if (unpublished.length === 0) return stale.map((path) => `Warning: ${describe(path)}. Correct or remove that entry.`);
  const names = unpublished.map(printableName).join(', ');
  throw new UsageError(
    `nothing was written: ${describe(stale[0]!)}, and students would get ${names} ` +
      'for the first time. Correct that entry if the file was renamed, or else remove it',
  );
}

/** @param released undefined if the complete workshop is handed out instead of a student edition */
export function handoutNotes(root: string, released: number | undefined, exclude: readonly string[]): string[] {
  if (readManifest(root) !== undefined) return ignoredStepEdits(root);
  const goesOut = (name: string): boolean =>
    !isExcluded(name, exclude) && (released === undefined || isForStudents(name, released));
  const added = addedFiles(root);
  const withheld = added.filter((name) => !goesOut(name));
  const notes = [
    ...listing('Students get these files that you added. To leave one out, use --exclude:', added.filter(goesOut)),
    ...listing('Students do not get these files that you added:', withheld),
    ...ignoredStepEdits(root),
  ];
  if (released !== undefined && checksumOf(root, 'README.md') !== releaseFiles(root).get('README.md')) {
    notes.push(`Ignored your edits to README.md. The students' README comes from ${STUDENT_README}.`);
  }
  return notes;
}

function ignoredStepEdits(root: string): string[] {
  return ALL_STEPS.flatMap((step) => {
    const name = `steps/${fileOf(step)}`;
    if (!isFile(join(root, name)) || knownStarters(root, step).includes(readText(root, name))) return [];
    return [`Ignored ${name}, which differs from its starter. Starters come from solutions/${fileOf(step)}.`];
  });
}

function listing(heading: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [heading, ...names.map((name) => `  ${printableName(name)}`)];
}
