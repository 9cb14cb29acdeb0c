import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import type { Plugin } from 'vitest/config';
import { helpersOf, resolveImport } from '../../course/source/imported-files.ts';
import { isOwnTest, STEP_TAG } from '../../course/source/test-names.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { LOADING_ENDS, loadingBegins } from './heartbeat.ts';
import { ALL_STEPS } from '../../course/content/course-steps.ts';
import { exportsOf, fileOf, isIsolated, type Step } from '../../course/content/step.ts';
import { ISOLATING_LOADER } from '../../course/content/test-files.ts';

/** Prefixes the module that tests get when they import a replica step: its nodes share no module state. */
const ISOLATED = '\0isolated-';

/**
 * The one door through which code under test comes in.
 *
 * The tests import from `steps/`, so that go-to-definition lands in the learner's file. This plugin
 * leads those imports to another folder of the same shape: the solutions, or somebody's submission.
 * `standIns` holds sources that are read in place of single step files (`02-push/push.ts`): a wrong
 * solution, say. The map may change between two runs; the files it names must then be invalidated.
 */
export function codeFrom(root: string, folder: string, standIns: ReadonlyMap<string, string> = new Map()): Plugin {
  const steps = join(root, 'steps');
  const code = resolve(root, folder);
  const replicas = ALL_STEPS.filter(isIsolated);
  const pathOf = (step: Step): string => slashed(join(code, fileOf(step)));

  return {
    name: 'rumor-has-it:code',
    enforce: 'pre',
    // Whatever configuration lies beside somebody's code has no say in how it is read.
    config: () => ({ tsconfig: slashed(join(root, 'tsconfig.json')) }),
    resolveId(source, importer) {
      if (!source.startsWith('.') || importer === undefined) return null;
      const from = isInside(code, importer) ? join(steps, relative(code, importer)) : importer;
      const target = resolve(dirname(from), source);
      if (!isInside(steps, target)) return from === importer ? null : slashed(target);
      const replica = replicas.find((step) => target === join(steps, fileOf(step)));
      if (replica !== undefined && (isOwnTest(importer) || !isInside(code, importer))) return ISOLATED + replica.folder;
      return slashed(resolveImport(join(code, relative(steps, target))));
    },
    load(id) {
      const replica = replicas.find(({ folder: name }) => id === ISOLATED + name);
      if (replica !== undefined) return isolatingModule(root, pathOf(replica), exportsOf(replica)) + tagFor(replica);
      const file = slashed(relative(code, resolve(id)));
      return standIns.get(file);
    },
    // No line of it moves. Its imports come first all the same, and say this for themselves.
    transform(text, id) {
      if (!isInside(code, id) || id.endsWith('.json')) return null;
      const source = replicas.some((step) => id === pathOf(step)) ? `export const __source = ${JSON.stringify(text)};` : '';
      const step = ALL_STEPS.find((each) => id === pathOf(each));
      const isStepCode = step !== undefined || ALL_STEPS.some((each) => helpersOf(code, each).includes(resolve(id)));
      const begins = loadingBegins(isStepCode ? 'step' : 'test');
      return { code: `${begins}${text}\n${LOADING_ENDS}${source}${step === undefined ? '' : tagFor(step)}`, map: null };
    },
  };
}

/** Tells `createCluster` which step to replay. A function that a later step imports keeps its first tag. */
function tagFor({ number }: Step): string {
  return `if (typeof createNode === 'function') Reflect.defineProperty(createNode, Symbol.for('${STEP_TAG}'), { value: ${number} });`;
}

/** Importing the source from the step's own module lets Vite track changes and report load errors as usual. */
function isolatingModule(root: string, file: string, names: readonly string[]): string {
  const loader = slashed(join(root, ISOLATING_LOADER));
  return [
    `import { loadIsolated } from ${JSON.stringify(loader)};`,
    `import { __source } from ${JSON.stringify(file)};`,
    ...names.map((name) => `export const ${name} = loadIsolated(${JSON.stringify(file)}, __source, '${name}');`),
  ].join('\n');
}

function isInside(folder: string, file: string): boolean {
  const path = relative(folder, file);
  return path !== '' && !path.startsWith('..') && !isAbsolute(path);
}
