/** What an update does for a course: its provided files, its handouts, and the instructor's own files. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { CourseUpdate } from '../../../src/cli/commands/update.ts';
import { COURSE_FILE } from '../../../src/course/files/course-file.ts';
import { MANIFEST_FILE, readManifest } from '../../../src/course/source/edition.ts';
import { backUpReplaced } from '../../../src/learner/progress/backup-folders.js';
import { UsageError } from '../../../src/platform/refusal.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { describePulledTests } from '../../../src/update/changed-tests.ts';
import { MOVING_TESTS } from '../../../src/update/git/conflicts.js';
import { inspectRepository } from '../git/repository-state.ts';
import { enforceCourse } from '../handout/builds.ts';
import { carryOwnFiles, type CarriedFiles } from './own-files.ts';
import { deliverHelpers, removeWithdrawn, supersededIn } from './provided-files.ts';
import { refuseUnmerged } from './unmerged-files.ts';

interface Progress extends Pick<CourseUpdate, 'hasReported' | 'isUnclear'> {
  /** An earlier process has pulled a new release, and has started this one. */
  readonly isContinued: boolean;
}

export function courseUpdate(root: string, { isContinued, hasReported, isUnclear }: Progress): CourseUpdate {
  const backUp = (names: readonly string[]): string[] => backUpReplaced(root, names);
  return {
    hasReported,
    isUnclear,
    // Helpers come first, because the merged steps are tested with them.
    prepare: () => [...enforceCourse(root), ...deliverHelpers(root, backUp)],
    supersededIn: (from) => supersededIn(root, from),
    carryFiles(from) {
      // An instructor's files must never reach a student edition this way, because it is pushed to the students.
      if ([root, from].some((each) => existsSync(join(each, MANIFEST_FILE)))) return undefined;
      const files = carryOwnFiles(root, from);
      return files && describeOwnFiles(files);
    },
    removeWithdrawn: () => removeWithdrawn(root, backUp),
    describePulledTests() {
      // An instructor's own changes to the tests are no news to them.
      const isCourseUpgrade = isContinued && existsSync(join(root, COURSE_FILE)) && readManifest(root) === undefined;
      return isCourseUpgrade ? describePulledTests(root) : undefined;
    },
    refuseUnfinished(isImport) {
      if (isImport) return refuseUnmerged(root);
      // A stash that the student made is theirs to restore, and has been reported.
      const problem = inspectRepository(root).find(({ kind }) => kind !== 'stashed');
      if (problem !== undefined) throw new UsageError(problem.message);
    },
  };
}

function describeOwnFiles({ carried, conflicts, left, excluded }: CarriedFiles): string[] {
  const listOf = (heading: string, rows: readonly string[]): string[] =>
    rows.length === 0 ? [] : [heading, ...rows.map((row) => `  ${printableName(row)}`)];
  const rowsOf = (changes: CarriedFiles['left']): string[] =>
    changes.map(({ kind, name }) => `${kind.padEnd(8)} ${name}`);
  return [
    ...listOf('Carried over your changes:', rowsOf(carried)),
    ...listOf(`These never went out, so ${COURSE_FILE} now excludes them:`, excluded),
    ...listOf('These changes there were not carried over. Repeat the ones that you still need:', rowsOf(left)),
    ...(carried.some(({ name }) => name === 'package.json') ? ['To install your packages, run npm install.'] : []),
    ...(conflicts.some((name) => /^test\/(\d\d-|checks\/)/.test(name)) ? [MOVING_TESTS] : []),
  ];
}
