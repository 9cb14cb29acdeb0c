/**
 * Makes `npm pack` follow a course. Our .npmrc disables npm's scripts, so no code of ours runs while it packs. A course
 * therefore ignores all of its own files, and packs the copy of the student edition that `publish` leaves in `dist`.
 */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';

export const PACKAGE_RULES = '.npmignore';
/** In a package that has no `src`, rumor.js starts the workshop from here. */
export const PACKAGE_FOLDER = 'dist/package';

/** The last rule that matches a file decides, so these override the release's. */
const COURSE_RULES = `
# Added by publish: a course packs only its student edition. Keep these lines last, for as long as course.json exists.
*
!/${PACKAGE_FOLDER}/**
`;

export function withoutCourseRules(rules: string): string {
  return rules.replace(COURSE_RULES, '');
}

export function hasCourseRules(root: string): boolean {
  return rulesIn(root).endsWith(COURSE_RULES);
}

/** Returns whether the file had to be changed. */
export function addCourseRules(root: string): boolean {
  if (hasCourseRules(root)) return false;
  replaceFile(join(root, PACKAGE_RULES), withoutCourseRules(rulesIn(root)) + COURSE_RULES);
  return true;
}

/** The rules for a student edition, which also packs the files that the instructor added. */
export function withFiles(rules: string, names: readonly string[]): string {
  const escaped = names.map((name) => name.replace(/[\\*?[\]{}()!+@]/g, '\\$&'));
  return rules + escaped.map((name) => `!/${name}\n`).join('');
}

function rulesIn(root: string): string {
  return (readIfThere(join(root, PACKAGE_RULES)) ?? '').replaceAll('\r\n', '\n');
}
