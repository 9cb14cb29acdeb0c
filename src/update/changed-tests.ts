/** Tells an instructor or a student which steps are tested or scored differently after an upgrade. */
import { join } from 'node:path';
import * as v from 'valibot';
import { ALL_STEPS, COURSE_STEPS } from '../course/content/course-steps.ts';
import { checksFileOf, listStepNumbers, testFileOf, type Step } from '../course/content/step.ts';
import { importGraph, type FileReader } from '../course/source/import-graph.ts';
import { readerOf, testSources } from '../course/content/test-files.ts';
import { withoutComments } from '../course/content/without-comments.ts';
import { readIfThere } from '../platform/fs/files.ts';
import { replaceFile } from '../platform/fs/replace-file.ts';
import { gitOutput } from '../platform/process/git-output.ts';
import { checksum } from '../platform/fs/checksum.ts';
import { readJson, validEntries, type Shape } from '../platform/schema.ts';

const SEEN_FILE = '.workshop/test-checksums.json';
const VERSION = 1;
/** Git resolves a date before its reflog begins to the oldest commit that this copy is known to have had. */
const FIRST_CHECKOUT = 'HEAD@{1990-01-01}';

/** Of the specification with its checks, and of the other code that they import, by step folder. */
const Checksums = validEntries(v.object({ own: v.string(), shared: v.string() }));
type Checksums = Shape<typeof Checksums>;
const SeenTests = v.object({ version: v.literal(VERSION), steps: Checksums });

/** Returns no sentences if nothing changed. A step is compared only if both copies have its tests. */
export function describeChangedTests(from: string, root: string): string[] {
  return describeChanges(checksumsOf(readerOf(from)), checksumsOf(readerOf(root)));
}

/** Describes the changes since the previous call, or at first since the clone, and remembers the current tests. */
export function takeTestChanges(root: string): string[] {
  const file = join(root, SEEN_FILE);
  const before = readJson(SeenTests, readIfThere(file))?.steps ?? checksumsOf(readerAt(root, FIRST_CHECKOUT));
  // A step that lacks a file keeps its checksums, so that restoring the file is no change either.
  const steps = { ...before, ...checksumsOf(readerOf(root)) };
  replaceFile(file, `${JSON.stringify({ version: VERSION, steps })}\n`);
  return describeChanges(before, steps);
}

/** Describes only what the pull that has just finished brought. */
export function describePulledTests(root: string): string[] {
  return describeChanges(checksumsOf(readerAt(root, 'ORIG_HEAD')), checksumsOf(readerAt(root, 'HEAD')));
}

/** Without git, this reads the current files. */
function readerAt(root: string, commit: string): FileReader {
  const diff = ['diff', '--name-only', '--no-renames', '--relative', '-z', commit, '--', 'test', 'src'];
  const changed = new Set(gitOutput(root, diff)?.split('\0'));
  const texts = new Map<string, string | undefined>();
  return (name) => {
    if (!changed.has(name)) return readIfThere(join(root, name));
    if (!texts.has(name)) texts.set(name, gitOutput(root, ['show', `${commit}:./${name}`]));
    return texts.get(name);
  };
}

/** Comments and layout do not change a score. A step is left out if one of its files has been deleted. */
function checksumsOf(read: FileReader): Checksums {
  const sumOf = (code: string): string => checksum(Buffer.from(withoutComments(code).replace(/\s/g, '')));
  return Object.fromEntries(
    ALL_STEPS.flatMap((step) => {
      const sources = testSources(read, step);
      const names = [...sources.keys()];
      if (names.length === 0 || hasMissingImport(read, names)) return [];
      const isOwn = (name: string): boolean => name === testFileOf(step) || name === checksFileOf(step);
      const sumOfFiles = (some: readonly string[]): string => sumOf(some.map((name) => sources.get(name)).join('\n'));
      const [own, shared] = [names.filter(isOwn), names.filter((name) => !isOwn(name))];
      return [[step.folder, { own: sumOfFiles(own), shared: sumOfFiles(shared) }]];
    }),
  );
}

function hasMissingImport(read: FileReader, names: readonly string[]): boolean {
  return importGraph(names, read, (name) => !name.startsWith('steps/')).files.size > names.length;
}

function describeChanges(before: Checksums, after: Checksums): string[] {
  const differing = (part: 'own' | 'shared'): Step[] =>
    COURSE_STEPS.filter(
      ({ folder }) => before[folder] && after[folder] && before[folder][part] !== after[folder][part],
    );
  const changed = differing('own');
  const affected = differing('shared').filter((step) => !changed.includes(step));
  if (changed.length + affected.length === 0) return [];
  return [
    ...(changed.length > 0 ? [`The tests changed for ${listSteps(changed)}.`] : []),
    ...(affected.length > 0 ? [`Only shared test code changed for ${listSteps(affected)}.`] : []),
    // A release that makes a step stricter always changes that step's own files, as CONTRIBUTING.md requires.
    ...(changed.length > 0 ? ['A stricter test can lower the score of wrong work that was already submitted.'] : []),
  ];
}

function listSteps(steps: readonly Step[]): string {
  return listStepNumbers(steps.map(({ number }) => number));
}
