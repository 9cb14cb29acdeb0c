import { scripts, shared, sourceLines } from 'generated:tests';
import { exportsOf, fileOf, isIsolated, testFileOf } from '../../../src/course/content/step.ts';
import type { TestLoader } from '../../../src/runner/quick/run-tests.ts';
import { VITEST } from '../../../src/runner/quick/vitest-module.ts';
import { collectFile, registered } from '../../../src/runner/quick/vitest-shim.ts';
import { BROWSER, whileLoading } from './runtime.ts';
import { process, setImmediate } from '../fakes/process.ts';
import { createFactory, createLoader, type Factory } from './learner-code.ts';
import { normalize } from '../../../src/course/source/import-candidates.ts';

const factories: Record<string, Factory> = {};

/** Ends a run after its current test. */
export function skipRemainingTests(): void {
  registered.tasks.length = 0;
}

/** The browser's counterpart of `src/runner/quick/test-loader.ts`, for one run. */
export function createTestLoader(): TestLoader {
  const loadStep = createLoader();
  const modules = new Map<string, { exports: object }>();
  for (const [path, exports] of Object.entries({ ...shared, vitest: VITEST })) modules.set(path, { exports });

  function load(path: string): object {
    if (!modules.has(path)) evaluate(path);
    return modules.get(path)!.exports;
  }

  /** A module is registered before it runs, so that the files of a test may import each other. */
  function evaluate(path: string): void {
    const isStep = path.startsWith('steps/');
    const module = { exports: isStep ? loadStep(path) : {} };
    modules.set(path, module);
    if (isStep) return;
    const require = (name: string): object => load(name.startsWith('.') ? normalize(`${path}/../${name}`) : name);
    factories[path] ??= createFactory(path, 'module, require, process, setImmediate', scripts[path]!);
    factories[path](module, require, process, setImmediate);
  }

  return {
    codeFolder: 'steps',
    placeInTest(stack) {
      for (const [, file = '', compiledLine] of stack.matchAll(/\/(test\/[^/]+\.test\.ts):(\d+)/g)) {
        const line = sourceLines[file]?.[Number(compiledLine) - 1];
        if (line) return { file, line };
      }
      return undefined;
    },
    async load(step) {
      const path = `steps/${fileOf(step)}`;
      whileLoading(() => load(path));
      if (isIsolated(step)) {
        const isolated = exportsOf(step).map((name) => [name, BROWSER.loadIsolated('steps', step, name)]);
        modules.set(path, { exports: Object.fromEntries(isolated) });
      }
      collectFile(
        testFileOf(step),
        () => load(testFileOf(step)),
        () => load('test/setup/rejections.ts'),
      );
      return registered;
    },
  };
}
