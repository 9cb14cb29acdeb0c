/** Carrying a file over must not change whether it is handed out. */
import { join } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { RECORD_FILE } from '../../../src/course/content/submission-record.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { readCourse, saveCourse } from '../../../src/course/files/course-file.ts';
import { filesOfStep, takeInventory } from '../handout/declared-files.ts';
import { Handout } from '../handout/handout.ts';
import { limitsOf } from '../handout/limits.ts';
import { filesAt } from '../../../src/course/files/repository-files.ts';
import { gitOutput } from '../../../src/platform/process/git-output.ts';

const RECORD = `steps/${RECORD_FILE}`;

/** Declares here what `from` had declared, and excludes what it had not. Returns the newly excluded files. */
export function keepDeclarations(root: string, from: string): string[] {
  const before = new Handout(from, limitsOf(from, readCourse(from)));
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
  const ofOwnSteps = filesOfOwnSteps(from);
  const excluded = before.undeclared.filter((name) => {
    const isDeclaredSince = hasGit && isDeclared(name);
    return isHere(name) && !exclude.includes(name) && !isDeclaredSince && !ofOwnSteps.includes(name) && name !== RECORD;
  });
  if (included.length + excluded.length === 0) return [];
  saveCourse(root, { ...course, include: [...include, ...included], exclude: [...exclude, ...excluded] });
  return excluded;
}

/** This process read the course before the instructor's own steps were carried over, so it looks at their folders. */
function filesOfOwnSteps(from: string): string[] {
  return filesAt(from, ['solutions']).flatMap((name) => {
    const [, folder, file] = /^solutions\/(\d\d-[^/]+)\/([^/]+\.ts)$/.exec(name) ?? [];
    if (folder === undefined || file === undefined || ALL_STEPS.some((step) => step.folder === folder)) return [];
    // They need no exclusion, because they stay behind unless the course's order names their step.
    return filesOfStep({ folder, file });
  });
}
