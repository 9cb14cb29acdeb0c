/** The files that make up a step's tests, and what in them the grader cannot run. */
import { join, posix } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import type { Problem } from './step-problems.ts';
import type { Step } from './steps.ts';
import { withoutComments, withoutText } from './without-comments.ts';

/** Reads a file of one version of the workshop. Returns undefined if there is none. */
export type FileReader = (name: string) => string | undefined;

const VITEST_IMPORT = /import\s*\{([^}]*)\}\s*from\s*['"]vitest['"]/g;
const TEST_TITLE = /\b(?:test|it|further)\(\s*(['"`])(.*?)\1/g;

export function readerOf(root: string): FileReader {
  return (name) => readIfThere(join(root, name));
}

/** The step's test file, then what it imports from `test/`, directly or not. Comments are removed. */
export function testSources(read: FileReader, { folder }: Step): Map<string, string> {
  const sources = new Map<string, string>();
  const names = new Set([`test/${folder}.test.ts`]);
  for (const name of names) {
    const source = read(name);
    if (source === undefined) continue;
    const code = withoutComments(source);
    sources.set(name, code);
    for (const [, path] of code.matchAll(/from\s*['"](\.[^'"]+\.[tj]s)['"]/g)) {
      const imported = posix.join(name, '..', path!);
      if (imported.startsWith('test/')) names.add(imported);
    }
  }
  return sources;
}

/** Of Vitest, the grader and the browser edition provide only `test`. Reports the first use of each other import. */
export function testProblems(root: string, step: Step): Problem[] {
  return [...testSources(readerOf(root), step)].flatMap(([file, code]) => {
    const specifiers = [...code.matchAll(VITEST_IMPORT)].flatMap(([, list]) => list!.split(','));
    return specifiers.flatMap((specifier) => {
      const [, name, local = name] = /^\s*(\w+)(?:\s+as\s+(\w+))?\s*$/.exec(specifier) ?? [];
      if (name === undefined || name === 'test') return [];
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
