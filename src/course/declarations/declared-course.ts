/** Reads this folder's course, once in each process. A script that has no files gets `bundled-course.ts` instead. */
import { ROOT } from '../../platform/fs/root.ts';
import { readDeclaredCourse } from './read-course.ts';
import { readRecordedCourse, usesOriginalCourse } from './recorded-course.ts';

const course = usesOriginalCourse() ? readRecordedCourse(ROOT) : readDeclaredCourse(ROOT);

export const DECLARED_STEPS = course.steps;
export const RUBRICS = course.rubrics;
