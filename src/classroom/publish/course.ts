/** The instructor's copy remembers what it published, so that `kit`, `web` and `room` withhold the same solutions. */
import { join, relative, resolve } from 'node:path';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { readManifest } from '../../course/source/edition.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { UsageError } from '../../terminal/usage.ts';
import { parseFields } from '../live/badge.ts';

export const COURSE_FILE = 'course.json';
const VERSION = 1;

export interface Course {
  /** Solutions are released up to this step; 0 means none. */
  readonly released: number;
  /** Where the student edition was last written. */
  readonly folder: string;
}

export function readCourse(root: string): Course | undefined {
  const text = readIfThere(join(root, COURSE_FILE));
  if (text === undefined) return undefined;
  const { version, released, folder } = parseFields(text);
  if (version !== VERSION || !Number.isInteger(released) || typeof folder !== 'string') {
    throw new UsageError(`${COURSE_FILE} is damaged or from a newer version: delete it, and run node rumor publish`);
  }
  return { released: released as number, folder: resolve(root, folder) };
}

export function saveCourse(root: string, { released, folder }: Course): void {
  const saved = { version: VERSION, released, folder: slashed(relative(root, folder)) };
  replaceFile(join(root, COURSE_FILE), `${JSON.stringify(saved, null, 2)}\n`);
}

/** The last step whose solution may be handed out. */
export function releasedThrough(root: string): number {
  return (readManifest(root) ?? readCourse(root))?.released ?? ALL_STEPS.length;
}
