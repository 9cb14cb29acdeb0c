import { basename, join, relative } from 'node:path';
import { parseCLI } from 'vitest/node';
import { ALL_STEPS, dependenciesOf, testFileOf, type Step } from '../../course/content/steps.ts';
import { ownTestsOf } from '../../course/source/own-test-files.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { lookAt } from './written-files.ts';
import { loadProgress, STATE_FILE } from './store.ts';
import { OWN_TEST_GLOB } from '../../course/source/test-names.ts';

/**
 * The test globs that a learner's Vitest command chooses from. Undefined if all projects should be available: the
 * command names a project or another test file, or Vitest was started through its API.
 */
export function learnerTestFiles(root: string, argv: readonly string[]): string[] | undefined {
  if (!/^vitest(\.mjs)?$/.test(basename(argv[1] ?? ''))) return undefined;
  const { filter, options } = parseCLI(['vitest', ...argv.slice(2)], { allowUnknownOptions: true });
  if (options.project !== undefined || options.related !== undefined) return undefined;

  const typed = filter.map((text) => text.replaceAll('\\', '/').replace(/:\d+$/, ''));
  if (fromRoot(root, '.').startsWith('steps/')) {
    // Vitest matches a filter anywhere in a path, and every step has an examples.test.ts.
    const named = (typed.length > 0 ? typed : ['.']).map((path) => testsAt(root, fromRoot(root, path)));
    if (named.every((globs) => globs.length > 0)) return named.flat();
  }

  const files = ALL_STEPS.flatMap((step) => [
    testFileOf(step),
    ...ownTestsOf(join(root, 'steps'), step).map((name) => `steps/${step.folder}/${name.toLowerCase()}`),
  ]);
  const paths = typed.map((path) => path.toLowerCase());
  if (!paths.every((path) => files.some((file) => file.includes(path) || path.endsWith(file)))) return undefined;
  const steps = paths.length > 0 || options.testNamePattern !== undefined ? ALL_STEPS : stepsReached(root);
  return steps.flatMap(filesOf);
}

function fromRoot(root: string, path: string): string {
  return slashed(relative(root, path));
}

function filesOf(step: Step): string[] {
  return [testFileOf(step), ownTestPattern(step.folder)];
}

/** The globs for a step's folder, or for one of its test files. Empty for any other path. */
function testsAt(root: string, path: string): string[] {
  return ALL_STEPS.flatMap((step) => {
    const folder = `steps/${step.folder}`;
    if (path.toLowerCase() === folder) return filesOf(step);
    const files = [testFileOf(step), ...ownTestsOf(join(root, 'steps'), step).map((name) => `${folder}/${name}`)];
    return files.filter((file) => file.toLowerCase() === path.toLowerCase()).map(escapeGlob);
  });
}

function escapeGlob(path: string): string {
  return path.replace(/[()[\]{}*?!+@]/g, '\\$&');
}

/** A pattern instead of a list, so that a running Vitest picks up new files. */
export function ownTestPattern(folder: string): string {
  return `steps/${folder}/${OWN_TEST_GLOB}`;
}

/**
 * A learner who uses only Vitest never advances the saved step, so an edited file counts too. An optional step can be
 * started at any time, so it does not imply the steps before it.
 */
function stepsReached(root: string): Step[] {
  const written = lookAt(root, 'steps');
  const { current } = loadProgress(join(root, STATE_FILE)).progress;
  const begun = ALL_STEPS.filter(({ number }) => number === current || written[number - 1]!.file === 'own');
  const reached = new Set([...begun, ...begun.flatMap(dependenciesOf)]);
  return ALL_STEPS.filter((step) => reached.has(step));
}
