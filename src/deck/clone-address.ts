import { join } from 'node:path';
import { readIfThere } from '../platform/fs/files.ts';
import { addressOf, readCourse } from '../distribution/course.ts';
import { originOf, repositoryOf, UNKNOWN, type Repository } from '../distribution/repository.ts';

/** What the slides tell learners to clone. A course's own repository has every solution, so it is never named. */
export function cloneAddress(root: string): Repository {
  const course = readCourse(root);
  return repositoryOf(course === undefined ? originOf(root) : addressOf(course.folder));
}

/** Would the setup slide show a placeholder where the clone address belongs? */
export function lacksCloneAddress(root: string): boolean {
  const opening = readIfThere(join(root, 'slides', 'content', 'opening.md')) ?? '';
  return opening.includes('{repository}') && cloneAddress(root) === UNKNOWN;
}
