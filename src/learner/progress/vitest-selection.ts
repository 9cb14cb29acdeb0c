import { basename, join } from 'node:path';
import { parseCLI } from 'vitest/node';
import { ALL_STEPS, dependenciesOf, type Step } from '../../course/content/steps.ts';
import { lookAt } from './standing.ts';
import { loadProgress, STATE_FILE } from './store.ts';

/**
 * The step tests that a learner's Vitest command chooses from. Undefined if all projects should be available: the
 * command names a project or another test file, or Vitest was started through its API.
 */
export function learnerTestFiles(root: string, argv: readonly string[]): string[] | undefined {
  if (!/^vitest(\.mjs)?$/.test(basename(argv[1] ?? ''))) return undefined;
  const { filter, options } = parseCLI(['vitest', ...argv.slice(2)], { allowUnknownOptions: true });
  if (options.project !== undefined || options.related !== undefined) return undefined;

  const files = ALL_STEPS.map(({ folder }) => `test/${folder}.test.ts`);
  const paths = filter.map((text) => text.replaceAll('\\', '/').replace(/:\d+$/, '').toLowerCase());
  if (!paths.every((path) => files.some((file) => file.includes(path) || path.endsWith(file)))) return undefined;
  if (paths.length > 0 || options.testNamePattern !== undefined) return files;
  return stepsReached(root).map(({ number }) => files[number - 1]!);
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
