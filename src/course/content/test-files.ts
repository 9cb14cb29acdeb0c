/** The files that make up a step's tests, and what in them the grader cannot run. */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import type { Problem } from './step-problems.ts';
import { ALL_STEPS, isIsolated, type Step } from './steps.ts';
import { withoutComments, withoutText } from './without-comments.ts';
import { importGraph, type FileReader } from '../source/imported-files.ts';
import { findImports } from '../source/imports.ts';

/** Vitest loads these before each test file. */
export const SETUP_FILES = ['test/setup/loading.ts', 'test/setup/early-pass.ts', 'test/setup/rejections.ts'];
/** Stands between the tests and the code of a step whose nodes share no module state. */
export const ISOLATING_LOADER = 'src/course/challenge/load-isolated.ts';

const SUPPORT = 'test/support';
const TEST_TITLE = /\b(?:test|it|further)\(\s*(['"`])(.*?)\1/g;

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
  const entries = [`test/${step.folder}.test.ts`, ...SETUP_FILES, ...(isIsolated(step) ? [ISOLATING_LOADER] : [])];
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

/** Returns the same object until a file changes, as in a pull. Checking that is cheap enough for every save. */
export function currentTests(root: string): TestSuite {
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
  let tests = currentTests(root);
  setInterval(() => {
    const before = tests;
    try {
      tests = currentTests(root);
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

/** Of Vitest, the grader and the browser edition provide only `test`. Reports the first use of each other import. */
export function testProblems(root: string, step: Step): Problem[] {
  const sources = [...testSources(readerOf(root), step)];
  return sources.flatMap(([file, source]) => {
    if (!file.startsWith('test/') || SETUP_FILES.includes(file)) return [];
    const code = withoutComments(source);
    const bindings = findImports(code).flatMap((found) => (found.specifier === 'vitest' ? found.bindings : []));
    return bindings.flatMap(({ imported: name, local, isType }) => {
      if (isType || name === 'test' || name === '*') return [];
      const use = new RegExp(`(?<![\\w.])${local}[(.]`);
      const line =
        1 +
        withoutText(code)
          .split('\n')
          .findIndex((text) => use.test(text));
      return line === 0 ? [] : [{ where: `${file}:${line}`, problem: describeUse(name, code, line) }];
    });
  });
}

function describeUse(name: string, code: string, line: number): string {
  const isAssertion = name === 'expect' || name === 'assert';
  // The enclosing statement starts on the last line that is not indented.
  const statement = code
    .split('\n')
    .slice(0, line)
    .join('\n')
    .split(/^(?=\w)/m)
    .at(-1)!;
  const title = [...statement.matchAll(TEST_TITLE)].at(-1)?.[2];
  const subject = title === undefined ? 'this line' : `the test "${title}"`;
  const alternative = isAssertion ? 'ensure(condition, { did, expected, because })' : 'only test and ensure';
  return `${subject} uses Vitest's ${name}, which the grader lacks. Use ${alternative} from test/support/step-test.ts`;
}
