/** The instructor's copy remembers what it published, so that every other handout has the same limits. */
import { existsSync, readFileSync } from 'node:fs';
import { join, posix, relative, resolve } from 'node:path';
import * as v from 'valibot';
import { HINT_LIMITS, type HintLimit } from '../content/hints.ts';
import { filesIn } from '../content/material.ts';
import { EVERY_STEP, releasedUpTo, type Released } from '../content/released-steps.ts';
import { numberOfFolder } from '../content/step.ts';
import { readManifest } from '../source/edition.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { UsageError } from '../../platform/refusal.ts';
import { jsonIn } from '../source/read-json.ts';
import { addCourseRules } from './package-rules.ts';
import { isNewerThan, type Shape } from '../../platform/schema.ts';
import { currentPaths } from './moved-files.ts';

export const COURSE_FILE = 'course.json';
const VERSION = 2;
const HINT_RULE = 'must be "all", "questions" or "none"';

const NOT_PATHS = 'must be an array of paths';
const Paths = v.nullish(v.array(v.pipe(v.string(NOT_PATHS), v.transform(normalizePath)), NOT_PATHS), []);
const NOT_STEPS = 'must be an array of step folders, such as ["01-peer-selection"], or the number of the last one';
const StepFolder = v.pipe(v.string(), v.regex(/^\d\d-/, NOT_STEPS));
const LastNumber = v.pipe(v.number(), v.integer(NOT_STEPS), v.minValue(0, NOT_STEPS));

/** Instructors edit this file, so each field has a message. */
const CourseFile = v.strictObject({
  version: v.picklist([1, VERSION], `must be ${VERSION}`),
  /** Version 1 has only the number, which stands for every step whose number is not higher. */
  released: v.union([v.array(StepFolder), LastNumber], NOT_STEPS),
  /** Where the student edition was last written. */
  folder: v.string('must be the path of the student edition'),
  /** The instructor's own files and folders that are never handed out. */
  exclude: Paths,
  /** Files and folders that are handed out although git does not track them, or they lie outside the workshop's. */
  include: Paths,
  /** The hints that go out for unreleased steps; by default, all. */
  hints: v.optional(v.picklist(HINT_LIMITS, ({ input }) => `${HINT_RULE}, but is ${JSON.stringify(input)}`)),
});
const KEYS = Object.keys(CourseFile.entries);

export interface Course extends Pick<Shape<typeof CourseFile>, 'folder' | 'hints'> {
  readonly released: Released;
  readonly exclude?: readonly string[];
  readonly include?: readonly string[];
}

/** Undefined only if there is no course file. Any other failure throws, because no course means no withholding. */
export function readCourse(root: string): Course | undefined {
  const file = join(root, COURSE_FILE);
  if (!existsSync(file)) return undefined;
  function damaged(cause: string): UsageError {
    return new UsageError(`${cause}. Fix it, or restore it from git: it says which solutions are withheld`);
  }
  let stored: unknown;
  try {
    stored = jsonIn(readFileSync(file), file);
  } catch (error) {
    throw damaged(error instanceof UsageError ? error.message : `${file} cannot be read: ${(error as Error).message}`);
  }
  if (isNewerThan(VERSION, stored)) {
    throw new UsageError(`${file} was written by a newer version of the workshop: use that version`);
  }
  // With every key present, a missing field gets its own message.
  const fields = { ...Object.fromEntries(KEYS.map((key) => [key, undefined])), ...Object(stored) } as unknown;
  const { output, issues, success } = v.safeParse(CourseFile, fields);
  if (!success) {
    const unknown = issues.find(({ type }) => type === 'strict_object');
    if (unknown === undefined) throw damaged(`${file}: "${String(issues[0].path![0].key)}" ${issues[0].message}`);
    throw new UsageError(
      `${file}: unknown key ${JSON.stringify(unknown.input)}. Use only these keys: ${KEYS.join(', ')}`,
    );
  }
  const { released, folder, exclude, include, hints } = output;
  const folders = stepFoldersIn(root);
  // A step that is added later must not turn out to be released.
  if (typeof released === 'number' && released > 0 && !folders.some((name) => numberOfFolder(name) >= released)) {
    throw damaged(`${file}: "released" is ${released}, but there is no such step`);
  }
  const steps = typeof released === 'number' ? releasedUpTo(released, folders) : released.toSorted();
  const excluded = new Set(exclude.flatMap((path) => currentPaths(root, path)));
  return { released: steps, folder: resolve(root, folder), exclude: [...excluded], include, hints };
}

/** An older copy may have other steps than this one. */
function stepFoldersIn(root: string): readonly string[] {
  const folders = filesIn(root, 'solutions').filter((name) => numberOfFolder(name) > 0);
  return folders.length > 0 ? folders : EVERY_STEP;
}

/** @param source the flag or field that the value came from */
export function parseHintLimit(value: unknown, source: string): HintLimit | undefined {
  if (value === undefined) return undefined;
  const limit = HINT_LIMITS.find((each) => each === value);
  if (limit !== undefined) return limit;
  throw new UsageError(`${source} ${HINT_RULE}, but is ${JSON.stringify(value)}`);
}

/** Takes over the course of an older copy. If both copies have one, whatever either withholds stays withheld. */
export function importCourse(root: string, from: string): Course | undefined {
  if (!existsSync(join(from, COURSE_FILE)) || readManifest(root) !== undefined) return undefined;
  const here = readCourse(root);
  let old: Course;
  try {
    old = readCourse(from)!;
  } catch (error) {
    // The instructor may go on to build handouts here without repeating the import.
    if (here === undefined) saveCourse(root, { released: [], folder: resolve(root, '..', 'students') });
    throw error;
  }
  const course = {
    released: old.released.filter((folder) => here?.released.includes(folder) ?? true),
    folder: here !== undefined && existsSync(here.folder) ? here.folder : old.folder,
    exclude: [...new Set([...(here?.exclude ?? []), ...(old.exclude ?? [])])],
    include: here?.include ?? old.include,
    hints: HINT_LIMITS.find((limit) => limit === old.hints || limit === here?.hints),
  };
  saveCourse(root, course);
  return course;
}

export function normalizePath(path: string): string {
  return posix.normalize(path.replaceAll('\\', '/')).replace(/\/$/, '');
}

/** Whether a file is one of these paths, or lies in one. */
export function isBelow(name: string, paths: readonly string[]): boolean {
  return paths.some((path) => name === path || name.startsWith(`${path}/`));
}

export function saveCourse(root: string, { released, folder, exclude = [], include = [], hints }: Course): void {
  const saved = {
    version: VERSION,
    released,
    folder: slashed(relative(root, folder)),
    exclude,
    include: include.length === 0 ? undefined : include,
    hints,
  };
  addCourseRules(root);
  replaceFile(join(root, COURSE_FILE), `${JSON.stringify(saved, null, 2)}\n`);
}
