import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { onTestFinished } from 'vitest';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { writeReleaseList } from './release-list.ts';
import { ROOT } from './cli.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';

const PACKAGES = join(ROOT, 'packages');

/** A folder that is gone after the test. */
export function temporaryFolder(): string {
  // Behind links on macOS, and under a short name on some Windows: tests compare paths.
  const folder = truePath(mkdtempSync(join(tmpdir(), 'rumor-')));
  onTestFinished(() => removeFolder(folder));
  return folder;
}

/** Puts every step of a copy of the repository at `root` back to its start, however far this one is. */
export function putStarters(root: string): void {
  for (const step of ALL_STEPS) {
    const solution = readFileSync(join(ROOT, 'solutions', fileOf(step)), 'utf8');
    writeFileSync(join(root, 'steps', fileOf(step)), starterOf(solution, step.number));
  }
}

/** Leaves a copy of the repository at `root` with its first steps: what a command does with eight, it does with two. */
export function keepSteps(root: string, count: number): void {
  writeFileSync(join(root, 'course-order.txt'), `1-${count}\n`);
}

/** The solutions in a folder of their own, with one file changed. */
export function solutionsWith(file: string, change: (code: string) => string): string {
  const folder = temporaryFolder();
  cpSync(join(ROOT, 'solutions'), folder, { recursive: true });
  const path = join(folder, file);
  const before = readFileSync(path, 'utf8');
  const after = change(before);
  if (after === before) throw new Error(`the change left ${file} as it was`);
  writeFileSync(path, after);
  return folder;
}

/** People who got the workshop as a zip file may have no git. */
export const HAS_GIT = spawnSync('git', ['--version']).status === 0;

/** What a learner would download if this checkout were released: every file that Git does not ignore, with starters. */
export function copyAsDownload(root: string): void {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const listed = execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' }).split('\0');
  const files = listed.filter((name) => name !== '' && statSync(join(ROOT, name), { throwIfNoEntry: false })?.isFile());
  for (const folder of new Set(files.map(dirname))) mkdirSync(join(root, folder), { recursive: true });
  for (const file of files) copyFileSync(join(ROOT, file), join(root, file));
  putStarters(root);
  writeReleaseList(root, files);
}

/** The number of the first line that contains `text`, in a file below `solutions/`. */
export function solutionLine(file: string, text: string): number {
  return readFileSync(join(ROOT, 'solutions', file), 'utf8').split('\n').findIndex((line) => line.includes(text)) + 1;
}

/** Copies the packages' code to a copy of the repository at `root`, without their tests and their npm packages. */
export function copyPackages(root: string): void {
  const filter = (path: string): boolean => !/^[^/]+\/(test|node_modules)$/.test(slashed(relative(PACKAGES, path)));
  if (existsSync(PACKAGES)) cpSync(PACKAGES, join(root, 'packages'), { recursive: true, filter });
}
