/**
 * Loads step tests into this process many times, without Vite. Modules in `src` and packages are imported once. Tests
 * and step code may hold state, so they are evaluated again for each run.
 */
import { readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileModule, loadIsolated, mapStack, type CompiledModule } from '../../course/challenge/load-isolated.ts';
import { exportsOf, fileOf, isIsolated, testFileOf } from '../../course/content/steps.ts';
import { resolveImport } from '../../course/source/imported-files.ts';
import { stepTests } from '../tests/step-tests.ts';
import type { TestLoader } from './run-tests.ts';
import * as vitest from './vitest-shim.ts';

/** Only a run in Vitest reports an early pass. */
const SETUP_FILES = stepTests.setupFiles.filter((name) => name !== 'test/setup/early-pass.ts');

export function createTestLoader(root: string): TestLoader {
  const [steps, solutions, tests] = [join(root, 'steps', sep), join(root, 'solutions', sep), join(root, 'test', sep)];
  const compiled = new Map<string, CompiledModule>();
  const shared = new Map<string, object>([['vitest', vitest]]);

  async function compile(file: string, source: string): Promise<void> {
    if (compiled.get(file)?.source === source) return;
    const module = compileModule(file, source, (path) =>
      path.startsWith('.') ? resolveImport(resolve(dirname(file), path).replace(steps, () => solutions)) : path,
    );
    compiled.set(file, module);
    for (const target of module.imports.values()) {
      if (compiled.has(target) || shared.has(target)) continue;
      if (target.startsWith(solutions) || target.startsWith(tests)) await compile(target, readFileSync(target, 'utf8'));
      else
        shared.set(target, {
          __esModule: true,
          ...(await import(target.startsWith(root) ? pathToFileURL(target).href : target)),
        });
    }
  }

  function evaluate(file: string, loaded: Map<string, { exports: object }>): object {
    if (!shared.has(file) && !loaded.has(file)) {
      const { run, imports } = compiled.get(file)!;
      const module = { exports: {} };
      loaded.set(file, module);
      run(module, module.exports, (path: string) => evaluate(imports.get(path)!, loaded), globalThis, globalThis);
    }
    return shared.get(file) ?? loaded.get(file)!.exports;
  }

  let replaced: string[] = [];
  return {
    mapStack: (stack) => mapStack(stack, compiled),
    async load(step, source) {
      const file = join(solutions, fileOf(step));
      const entries = [...SETUP_FILES, testFileOf(step)].map((name) => join(root, name));
      for (const each of [...replaced, ...entries]) {
        if (each !== file) await compile(each, readFileSync(each, 'utf8'));
      }
      replaced = [file];
      await compile(file, source ?? readFileSync(file, 'utf8'));
      const loaded = new Map<string, { exports: object }>();
      if (isIsolated(step)) {
        const exported = exportsOf(step).map((name) => [name, loadIsolated(file, source, name)]);
        loaded.set(file, { exports: Object.fromEntries(exported) });
      }
      vitest.collectFile(
        testFileOf(step),
        () => evaluate(entries.at(-1)!, loaded),
        () => entries.slice(0, -1).forEach((entry) => evaluate(entry, loaded)),
      );
      return vitest.registered;
    },
  };
}
