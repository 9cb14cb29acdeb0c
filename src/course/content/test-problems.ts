/** Finds what keeps a step's tests from running in the grader and the browser edition. */
import { transformSync, type TransformFailure } from 'esbuild';
import { Refusal } from '../../platform/refusal.ts';
import { findImports } from '../source/imports.ts';
import { MUST_BE_SYNCHRONOUS } from './declared-tests.ts';
import type { Problem } from './step-problems.ts';
import { checksFileOf, testFileOf, type Step } from './steps.ts';
import { readerOf, SETUP_FILES, testSources } from './test-files.ts';
import { blankText } from './without-comments.ts';

const SUPPORTED_IMPORTS = ['*', 'test', 'it', 'describe', 'beforeEach', 'afterEach', 'expect', 'chai', 'TestRunner'];

const UNSUPPORTED_MODIFIER = /each(?=`)|(?:concurrent|sequential|shuffle|fails|for|skipIf|runIf|extend)\b/;
const UNSUPPORTED = [
  new RegExp(
    String.raw`(?<![\w.])(?:test|it|describe)(?:\.(?:only|skip|todo))*\.(?:${UNSUPPORTED_MODIFIER.source})`,
    'g',
  ),
  /(?<![\w.])expect\.(?:soft|poll|assert|assertions|hasAssertions|unreachable|extend|add\w+)\b/g,
  /(?<=\.)(?:to\w+Snapshot|resolves|rejects)\b/g,
  /(?<=, *\{ *)fails(?=: *true)/g,
];
const ASYNCHRONOUS = /(?<![\w.])(?:async|await)\b\s*[\w(]|\bPromise\s*[.(]/g;

class UnsupportedTestError extends Refusal {}

/** Throws the first problem in the tests of these steps. */
export function refuseUnsupportedTests(root: string, steps: readonly Step[]): void {
  const [first] = steps.flatMap((step) => testProblems(root, step));
  if (first !== undefined) throw new UnsupportedTestError(`${first.where}: ${first.problem}`);
}

/** The steps' tests share most of their files, so each version of a file is checked once. */
const checked = new Map<string, { readonly source: string; readonly problems: Problem[] }>();

export function testProblems(root: string, step: Step): Problem[] {
  return [...testSources(readerOf(root), step)].flatMap(([file, source]) => {
    // The learners' test module uses more of Vitest, but only in their own tests.
    if (!file.startsWith('test/') || SETUP_FILES.includes(file) || file.startsWith('test/support/simulation/'))
      return [];
    const known = checked.get(file);
    if (known?.source === source) return known.problems;
    const isOwn = file === testFileOf(step) || file === checksFileOf(step);
    const problems = [...(isOwn ? syntaxErrors(file, source) : []), ...unsupportedUses(file, source)];
    checked.set(file, { source, problems });
    return problems;
  });
}

function syntaxErrors(file: string, source: string): Problem[] {
  // The bundler's error for a file in UTF-16 gets its own advice.
  if (source.includes('\0')) return [];
  try {
    transformSync(source, { loader: 'ts', logLevel: 'silent' });
    return [];
  } catch (error) {
    const [first] = (error as Partial<TransformFailure>).errors ?? [];
    if (first === undefined) throw error;
    return [{ where: `${file}:${first.location?.line ?? 1}`, problem: `has a syntax error: ${first.text}` }];
  }
}

function unsupportedUses(file: string, source: string): Problem[] {
  // A template's opening backtick stays, because it tells `each` with a table from `each` with an array.
  const code = blankText(source).replaceAll(/(?<=\.each) /g, (space, at: number) => source[at] ?? space);
  const find = (pattern: RegExp, describe: (text: string) => string): Problem[] =>
    [...code.matchAll(pattern)].map((match) => ({
      where: `${file}:${code.slice(0, match.index).split('\n').length}`,
      problem: `${describe(match[0])}. See docs/grading.md#add-a-test`,
    }));
  const lacks = (name: string): string =>
    `uses Vitest's ${name}${name.endsWith('.each') ? ' with a template' : ''}, which the grader and the browser lack`;
  const imports = findImports(source)
    .flatMap(({ specifier, bindings }) => (specifier === 'vitest' ? bindings : []))
    .filter(({ imported, isType }) => !isType && !SUPPORTED_IMPORTS.includes(imported));
  return [
    ...find(ASYNCHRONOUS, () => MUST_BE_SYNCHRONOUS).slice(0, 1),
    ...imports.flatMap(({ imported, local }) =>
      find(new RegExp(`(?<![\\w.])${local}[(.]`, 'g'), () => lacks(imported)),
    ),
    ...UNSUPPORTED.flatMap((pattern) => find(pattern, lacks)),
  ];
}
