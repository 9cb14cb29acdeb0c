import { basename, join } from 'node:path';
import { parseCLI } from 'vitest/node';
import { ALL_STEPS, COURSE_STEPS, dependenciesOf, indexOfStep } from '../../course/content/course-steps.ts';
import { testFileOf, type Step } from '../../course/content/step.ts';
import { ownTestsOf } from '../../course/source/own-test-files.ts';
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
  const files = ALL_STEPS.flatMap((step) => [
    testFileOf(step),
    ...ownTestsOf(join(root, 'steps'), step).map((name) => `steps/${step.folder}/${name.toLowerCase()}`),
  ]);
  const paths = typed.map((path) => path.toLowerCase());
  if (!paths.every((path) => files.some((file) => file.includes(path) || path.endsWith(file)))) return undefined;
  const steps = paths.length > 0 || options.testNamePattern !== undefined ? namedSteps(paths) : stepsReached(root);
  return steps.flatMap(filesOf);
}

/** A step that is left out runs only if a path names it. */
function namedSteps(paths: readonly string[]): readonly Step[] {
  return paths.length > 0 ? ALL_STEPS : COURSE_STEPS;
}

function filesOf(step: Step): string[] {
  return [testFileOf(step), ownTestPattern(step.folder)];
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
  const begun = COURSE_STEPS.filter(({ number }) => number === current || written[indexOfStep(number)]!.file === 'own');
  const reached = new Set([...begun, ...begun.flatMap(dependenciesOf)]);
  return ALL_STEPS.filter((step) => reached.has(step));
}
