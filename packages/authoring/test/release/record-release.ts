/** The maintainer's bookkeeping before a release. See "Release" in CONTRIBUTING.md. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { archiveSolution } from '../../verify/solution-archive.ts';
import { repositoryFiles } from '../../../../src/course/files/repository-files.ts';
import { COURSE_FILE } from '../../../../src/course/files/course-file.ts';
import { addedFiles } from '../../../../src/course/files/release-files.ts';
import { validateCourse } from '../../../../src/course/files/validate-course.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { Refusal, UsageError } from '../../../../src/platform/refusal.ts';
import { nextVersion, writeVersion } from './raise-version.ts';
import { writeReleaseList } from '../../../../test/unit/support/release-list.ts';
import { RELEASED_FIGURES, writeReleasedFigures } from '../../../publishing/edition/record-trials.ts';

const COPIES = 'generated/unpacked';
const OMITTED_BY_NPM = /^(package-lock\.json|\.gitignore|\.npmignore|(.+\/)?\.npmrc)$/;

async function recordRelease(): Promise<void> {
  if (existsSync(join(ROOT, COURSE_FILE))) {
    throw new UsageError(`this copy has ${COURSE_FILE}, so it belongs to a course. A course needs no release`);
  }
  if (!existsSync(join(ROOT, '.git'))) throw new UsageError('a release is recorded in a Git clone');
  const version = nextVersion(ROOT, process.argv[2]);
  validateCourse(ROOT);

  writeVersion(ROOT, version);
  for (const step of ALL_STEPS) archiveSolution(ROOT, step);
  for (const name of repositoryFiles(ROOT).files.filter((each) => OMITTED_BY_NPM.test(each))) {
    replaceFile(join(ROOT, COPIES, `${name}.txt`), readFileSync(join(ROOT, name)));
  }
  await writeReleasedFigures();
  // The list covers tracked files only, and the steps above may have created some.
  execFileSync('git', ['add', '--', 'test/earlier', COPIES, RELEASED_FIGURES], { cwd: ROOT });

  const added = addedFiles(ROOT);
  const names = repositoryFiles(ROOT).files;
  writeReleaseList(ROOT, names);
  for (const name of added) console.log(`added ${name}`);
  console.log(
    `Recorded version ${version} with ${names.length} files, ${added.length} of them new. Review and commit.`,
  );
}

try {
  await recordRelease();
} catch (error) {
  if (!(error instanceof Refusal)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
