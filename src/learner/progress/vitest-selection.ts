import { basename, join } from 'node:path';
import { parseCLI } from 'vitest/node';
import { ALL_STEPS } from '../../course/content/steps.ts';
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
  return files.slice(0, currentStep(root));
}

/** A learner who uses only Vitest never advances the saved step, so an edited file counts too. */
function currentStep(root: string): number {
  const lastEdited = lookAt(root, 'steps').findLastIndex(({ file }) => file === 'own') + 1;
  return Math.max(lastEdited, loadProgress(join(root, STATE_FILE)).progress.current);
}
