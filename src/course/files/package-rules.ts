/**
 * Keeps `npm pack` from packing an instructor's copy of a course. npm runs none of our code while it packs, so it could
 * not follow `course.json`. A course is packed in its student edition instead.
 */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';

export const PACKAGE_RULES = '.npmignore';

/** The last rule that matches a file decides, so these override the release's. */
const COURSE_RULES = `
# Added by publish: run npm pack in the student edition. Keep these lines last, for as long as course.json exists.
*
`;

export function withoutCourseRules(rules: string): string {
  return rules.replace(/\n# Added by publish: .*\n\*\n/, '');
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

/** The same, with a sentence if the file was changed. */
export function keepFromPacking(root: string): string[] {
  const sentence = `Updated ${PACKAGE_RULES}, so that npm pack packs nothing of the course here. Commit it.`;
  return addCourseRules(root) ? [sentence] : [];
}

/** The rules for a student edition, which also packs the files that the instructor added. */
export function withFiles(rules: string, names: readonly string[]): string {
  const escaped = names.map((name) => name.replace(/[\\*?[\]{}()!+@]/g, '\\$&'));
  return rules + escaped.map((name) => `!/${name}\n`).join('');
}

function rulesIn(root: string): string {
  return (readIfThere(join(root, PACKAGE_RULES)) ?? '').replaceAll('\r\n', '\n');
}
