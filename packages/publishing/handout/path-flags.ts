/** Reads and checks `--exclude` and `--include`, which `publish` and `kit` share. */
import { isAbsolute, join } from 'node:path';
import { filesIn } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { EVERY_STEP } from '../../../src/course/content/released-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import type { Flag } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { filesAt, repositoryFiles } from '../../../src/course/files/repository-files.ts';
import { COURSE_FILE, isBelow, normalizePath, readCourse } from '../../../src/course/files/course-file.ts';
import { isInEdition } from '../edition/edition-files.ts';
import { releaseFiles } from '../../../src/course/source/file-lists.ts';
import { isWithheld, type Handout } from './handout.ts';
import type { Limits } from './limits.ts';

export const PATH_FLAGS: Readonly<Record<string, Flag>> = {
  exclude: {
    type: 'string',
    multiple: true,
    value: 'PATH',
    help: 'leave out a file or folder that students do not need; a course remembers this',
  },
  include: {
    type: 'string',
    multiple: true,
    value: 'PATH',
    help: 'hand out a file or folder that would be left out as not part of the course; a course remembers this',
  },
};

/** The workshop's files that a learner's commands read. */
const NEEDED = [
  /^(src|incidents|test\/(support|setup|earlier)|docs\/diagrams)\//,
  /^packages\/(?![^/]+\/(bench\/|test\/|README\.md$)|classroom\/player\/)/,
  /^(rumor\.(js|cmd)|package(-lock)?\.json|tsconfig\.json|vitest\.config\.ts|pnpm-workspace\.yaml)$/,
  /^(course-order\.txt|generated\/course-steps\.json)$/,
  /^(README\.md|LICENSE|\.npmrc|\.npmignore|\.gitignore|\.gitattributes)$/,
  /^(steps|solutions)\/(.+\.ts|(.+\/)?(README\.md|hints\.md|(step|tsconfig)\.json))$/,
  /^test\/\d\d-[^/]+\.test\.ts$/,
  /^docs\/(typescript|node-api|glossary|real-systems|next-steps|student-edition)\.md$/,
];

/** The course's paths together with the requested ones. */
export function chosenPaths(
  root: string,
  excluded: readonly string[],
  included: readonly string[],
): Pick<Limits, 'exclude' | 'include'> {
  const exclude = exclusions(root, excluded.map(normalizePath));
  return { exclude, include: inclusions(root, included.map(normalizePath), exclude) };
}

/** A misspelled path is rejected, because the file would go out. */
function exclusions(root: string, requested: readonly string[]): string[] {
  const shipped = releaseFiles(root);
  // Every step's starter is published, including an instructor's own.
  const starters = ALL_STEPS.map((step) => `steps/${fileOf(step)}`);
  const { files, strangers } = repositoryFiles(root);
  const needed = [...starters, ...files.filter((name) => shipped.has(name) && NEEDED.some((each) => each.test(name)))];
  const all = [...new Set([...(readCourse(root)?.exclude ?? []), ...requested])];
  for (const path of all) {
    const matches = (name: string): boolean => isBelow(name, [path]);
    const isRequested = requested.includes(path);
    if (isRequested && ![...files, ...strangers].some(matches)) {
      throw new UsageError(`--exclude ${path}: expected a file or folder of this repository, such as docs/exam.md`);
    }
    const lost = needed.find(matches);
    if (lost === undefined) continue;
    if (isRequested && /^packages\/[^/]+$/.test(path)) {
      throw new UsageError(`--exclude ${path}: students get the packages that this copy has. To omit one, delete it`);
    }
    const advice = lost.endsWith('/hints.md') ? '. To withhold hints, use publish --hints' : '';
    if (isRequested)
      throw new UsageError(`--exclude ${path}: students need ${lost}, so it cannot be left out${advice}`);
    throw new UsageError(`${COURSE_FILE}: students need ${lost}. Remove "${path}" from "exclude"`);
  }
  return all;
}

/** npm packs such a file whatever its rules say. */
const ALWAYS_PACKED = /^(readme|licen[cs]e|copying)(\..*[^~$])?$/i;

export function refuseAlwaysPacked(handout: Handout): void {
  const name = filesIn(handout.root, '.').find((each) => ALWAYS_PACKED.test(each) && !handout.has(each));
  if (name === undefined) return;
  throw new UsageError(
    `nothing was written, because npm pack would hand out ${printableName(name)} for its name alone. ` +
      'Rename that file to keep it, or pass it to --include',
  );
}

/** A path that would not go out is rejected, because the handout would lack it. */
function inclusions(root: string, requested: readonly string[], exclude: readonly string[]): string[] {
  const course = readCourse(root);
  const all = [...new Set([...(course?.include ?? []), ...requested])];
  const everyStep = { isCourse: course !== undefined, released: EVERY_STEP };
  for (const path of all) {
    const source = requested.includes(path) ? `--include ${path}` : `${COURSE_FILE} includes ${printableName(path)}`;
    const isInside = !isAbsolute(path) && !/^(\.\.?|\.git|\.workshop|dist|node_modules)(\/|$)/.test(path);
    const files = isInside ? filesAt(root, [path]) : [];
    if (files.length === 0) {
      throw new UsageError(`${source}: expected a file or folder of this repository, such as docs/syllabus.md`);
    }
    if (requested.includes(path) && isBelow(path, exclude)) {
      throw new UsageError(`${source}: it is excluded. Remove it from "exclude" in ${COURSE_FILE} first`);
    }
    if (files.every((name) => isWithheld(name, everyStep))) {
      throw new UsageError(`${source}: files in that place never go out. Move it, for example to docs`);
    }
  }
  return all;
}

/**
 * Returns a warning for each exclusion that matches nothing. Its file may have been renamed, so this throws instead if
 * one of the instructor's files would go out that the edition in `folder` does not have yet.
 */
export function checkStaleExclusions(handout: Handout, folder: string): string[] {
  const { root, limits } = handout;
  const { files, strangers } = repositoryFiles(root);
  // Moving a folder's files can leave it behind, empty.
  const present = [...files, ...strangers.filter((name) => !name.endsWith('/') || filesIn(root, name).length > 0)];
  const stale = limits.exclude.filter((path) => !present.some((name) => isBelow(name, [path])));
  if (stale.length === 0) return [];
  const describe = (path: string): string => `${COURSE_FILE} excludes ${printableName(path)}, which matches no file`;
  const unpublished = handout.added.filter(
    (name) => handout.has(name) && isInEdition(name) && !isFile(join(folder, name)),
  );
  if (unpublished.length === 0) return stale.map((path) => `Warning: ${describe(path)}. Correct or remove that entry.`);
  const names = unpublished.map(printableName).join(', ');
  throw new UsageError(
    `nothing was written: ${describe(stale[0]!)}, and students would get ${names} ` +
      'for the first time. Correct that entry if the file was renamed, or else remove it',
  );
}
