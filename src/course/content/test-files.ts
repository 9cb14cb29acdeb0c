/** The files that make up a step's tests. */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ALL_STEPS } from './course-steps.ts';
import { checksFileOf, fileOf, isIsolated, testFileOf, type Step } from './step.ts';
import { importGraph, type FileReader } from '../source/import-graph.ts';
import { findImports } from '../source/imports.ts';

/** Vitest loads these before each test file. */
export const SETUP_FILES = ['test/setup/loading.ts', 'test/setup/early-pass.ts', 'test/setup/rejections.ts'];
/** Stands between the tests and the code of a step whose nodes share no module state. */
export const ISOLATING_LOADER = 'src/course/challenge/load-isolated.ts';

const SUPPORT = 'test/support';

/** Reads each file once, because the steps' tests share most of theirs. */
export function readerOf(root: string): FileReader {
  const texts = new Map<string, string | undefined>();
  return (name) => {
    if (!texts.has(name)) texts.set(name, readIfThere(join(root, name)));
    return texts.get(name);
  };
}

/**
 * The step's test file, then every other file that its tests load, except step code. This is the one definition of
 * "a step's tests" for deciding whether they have changed. Empty if the step has no test file.
 */
export function testSources(read: FileReader, step: Step): Map<string, string> {
  const entries = [testFileOf(step), ...SETUP_FILES, ...(isIsolated(step) ? [ISOLATING_LOADER] : [])];
  const { files } = importGraph(entries, read, (name) => !name.startsWith('steps/'));
  if (files.get(entries[0]!) === undefined) return new Map();
  return new Map([...files].flatMap(([name, text]) => (text === undefined ? [] : [[name, text]])));
}

/** One version of all steps' tests. */
export interface TestSuite {
  /** The {@link testSources} of each step, by its number. */
  readonly sources: ReadonlyMap<number, ReadonlyMap<string, string>>;
  /** The size and times of each file before it was read, by absolute path. */
  readonly stamps: ReadonlyMap<string, string>;
}

const suites = new Map<string, TestSuite>();
const watchedRoots = new Set<string>();

/**
 * Returns the same object until a file changes, as in a pull. While {@link watchTests} runs, only its timer checks the
 * files, so that a save does not wait for that.
 */
export function currentTests(root: string): TestSuite {
  return watchedRoots.has(root) ? suites.get(root)! : checkTests(root);
}

function checkTests(root: string): TestSuite {
  const known = suites.get(root);
  if (known !== undefined && [...known.stamps].every(([file, stamp]) => stampOf(file) === stamp)) return known;
  const stamps = new Map<string, string>();
  const read = readerOf(root);
  const stampAndRead: FileReader = (name) => {
    const file = join(root, name);
    // Step files are read only to resolve imports. A save must not count as a change of the tests.
    if (!stamps.has(file) && !name.startsWith('steps/')) stamps.set(file, stampOf(file));
    return read(name);
  };
  const suite = { sources: new Map(ALL_STEPS.map((step) => [step.number, testSources(stampAndRead, step)])), stamps };
  suites.set(root, suite);
  return suite;
}

function stampOf(file: string): string {
  try {
    const { size, mtimeMs, ctimeMs } = statSync(file);
    return `${size} ${mtimeMs} ${ctimeMs}`;
  } catch {
    return 'missing';
  }
}

/** Calls back within a second after the tests have changed. */
export function watchTests(root: string, onChange: () => void): void {
  let tests = checkTests(root);
  watchedRoots.add(root);
  setInterval(() => {
    const before = tests;
    try {
      tests = checkTests(root);
    } catch {
      // On Windows, a file is locked while git replaces it. The next check reads it.
    }
    if (tests !== before) onChange();
  }, 1000).unref();
}

/** Whether a file in `test/support` loads step code. The workshop's own files import only its types. */
export function supportImportsSteps(root: string): boolean {
  if (!existsSync(join(root, SUPPORT))) return false;
  const read = readerOf(root);
  // Scanning a file's imports takes longer than searching it.
  const names = filesBelow(join(root, SUPPORT)).map((name) => `${SUPPORT}/${name}`);
  const suspects = names.filter((name) => read(name)?.includes('/steps/'));
  const { files } = importGraph(suspects, read, (name) => name.startsWith('steps/'));
  return files.size > suspects.length;
}

/** The names that a step's tests import from its file. */
export function testedExports(root: string, step: Step): string[] {
  return [testFileOf(step), checksFileOf(step)]
    .flatMap((name) => findImports(readerOf(root)(name) ?? ''))
    .flatMap((found) => (found.specifier?.endsWith(`../steps/${fileOf(step)}`) ? found.bindings : []))
    .flatMap(({ imported, isType }) => (isType || imported === '*' ? [] : imported));
}
