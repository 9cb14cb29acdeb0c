/**
 * The steps as this copy received them, from a release or from `publish`. They stand in for what a copy lacks: a
 * student edition has no solutions to read imports from, and a learner may delete or replace a step's folder.
 */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { describeMissingFile } from '../../platform/fs/missing-file.js';
import { UsageError } from '../../platform/refusal.ts';
import type { Rubric, Step } from '../content/step.ts';
import { jsonIn } from '../source/read-json.ts';
import { formatJson } from './format-json.ts';

export const RECORDED_COURSE_FILE = 'generated/course-steps.json';

export interface DeclaredCourse {
  /** In the order of `ALL_STEPS`. */
  readonly steps: readonly Step[];
  /** By step folder. They are apart from the steps, because most browser scripts do not need them. */
  readonly rubrics: Readonly<Record<string, Rubric>>;
}

/** The file is generated together with the code that reads it, so it is not validated. */
export function readRecordedCourse(root: string): DeclaredCourse {
  const file = join(root, RECORDED_COURSE_FILE);
  const text = readIfThere(file);
  if (text === undefined) throw new UsageError(describeMissingFile(root, file));
  return jsonIn(Buffer.from(text), RECORDED_COURSE_FILE) as DeclaredCourse;
}

export function formatRecordedCourse(course: DeclaredCourse): string {
  // A number this large is read as Infinity, which JSON has no word for.
  return formatJson(course, '1e999');
}

/** A process with this environment ignores how an instructor has chosen and declared the steps. */
export const ORIGINAL_COURSE = { RUMOR_COURSE: 'original' } as const;

/** The tool's own tests and the manual's examples are about the course as it was released. */
export function usesOriginalCourse(): boolean {
  return process.env.RUMOR_COURSE === ORIGINAL_COURSE.RUMOR_COURSE;
}
