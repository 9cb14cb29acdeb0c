/** Carrying a file over must not change whether it is handed out. */
import { join } from 'node:path';
import { isFile } from '../../course/source/imported-files.ts';
import { readCourse, saveCourse } from '../../distribution/course.ts';
import { takeInventory } from '../../distribution/handout/declared-files.ts';
import { Handout } from '../../distribution/handout/handout.ts';
import { limitsOf } from '../../distribution/handout/limits.ts';
import { gitOutput } from '../../platform/process/git-output.ts';

/** Declares here what `from` had declared, and excludes what it had not. Returns the newly excluded files. */
export function keepDeclarations(root: string, from: string): string[] {
  const before = new Handout(from, limitsOf(from, readCourse(from, Infinity)));
  const course = readCourse(root);
  const { isDeclared, hasGit } = takeInventory(root, course?.include ?? []);
  const isHere = (name: string): boolean => isFile(join(root, name));
  const undeclared = before.added.filter((name) => isHere(name) && !isDeclared(name));
  const isStaged = (name: string): boolean => hasGit && gitOutput(root, ['add', '--', name]) !== undefined;
  const unstaged = undeclared.filter((name) => !isStaged(name));
  if (course === undefined) return [];

  const { include = [], exclude = [] } = course;
  const included = unstaged.filter((name) => before.has(name));
  // Left undeclared, they would go out after the next `git add -A`.
  const excluded = before.undeclared.filter(
    (name) => isHere(name) && !exclude.includes(name) && !name.startsWith('steps/'),
  );
  if (included.length + excluded.length === 0) return [];
  saveCourse(root, { ...course, include: [...include, ...included], exclude: [...exclude, ...excluded] });
  return excluded;
}
