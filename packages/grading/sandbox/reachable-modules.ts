import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { finderAmong, pathOfImport } from './guest/imports.ts';
import type { Compiled } from './compile.ts';
import { importedPaths } from '../../../src/course/source/imports.ts';

/**
 * The modules that the tests of a step can reach. Whatever else is there does not change what they say: so what
 * is known of a step stays known when a later one changes. Code that puts the name of a module together while
 * it runs, which no import does, does not find it.
 *
 * @param tests the compiled tests
 */
export function withinReach(tests: string, modules: ReadonlyMap<string, Compiled>): ReadonlyMap<string, Compiled> {
  const reached = new Map<string, Compiled>();
  const findFile = finderAmong(modules.keys());
  const waiting = importedPaths(tests).map((path) => path.replace(/^steps\//, ''));
  for (let name = waiting.pop(); name !== undefined; name = waiting.pop()) {
    const module = modules.get(name);
    if (module === undefined || reached.has(name)) continue;
    reached.set(name, module);
    for (const path of importedPaths(module.code)) {
      const file = findFile(pathOfImport(name, path));
      if (file !== undefined) waiting.push(file);
    }
  }
  return reached;
}

/** Does the file of a step import from `solutions/`, itself or by a helper? Other steps answer for themselves. */
export function importsSolution(file: string, modules: ReadonlyMap<string, Compiled>): boolean {
  const own = new Map([...modules].filter(([name]) => name === file || !ALL_STEPS.some((step) => fileOf(step) === name)));
  return [...withinReach(`require("${file}")`, own)].some(([name, { code }]) =>
    importedPaths(code).some((path) => /^solutions\//i.test(pathOfImport(name, path))),
  );
}
