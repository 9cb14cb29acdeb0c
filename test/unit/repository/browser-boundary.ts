/** The modules that the browser edition loads get files and clocks from their caller. */
import type { Module, Finding } from './modules.ts';

/** The rest of that package builds the page, in Node. */
const RUNS_IN_BROWSER = /^packages\/browser\/(fakes|page|shared|tour|worker)\//;
const NEEDS_TERMINAL = /^(node:|src\/terminal\/)/;
const REPLACED_IN_BUNDLES = 'src/course/declarations/declared-course.ts';

export function checkBrowserBoundary(modules: readonly Module[]): Finding[] {
  const byName = new Map(modules.map((module) => [module.where, module]));
  /** Each module that is loaded, with the one that imports it first. */
  const importers = new Map<string, string | undefined>();
  for (const { where } of modules) if (RUNS_IN_BROWSER.test(where)) importers.set(where, undefined);
  const findings: Finding[] = [];
  for (const [where, importer] of importers) {
    for (const { target, line } of byName.get(where)?.imports.filter(({ isTypeOnly }) => !isTypeOnly) ?? []) {
      if (NEEDS_TERMINAL.test(target)) {
        const through = importer === undefined ? '' : ` (through ${importer})`;
        findings.push({ where: `${where}:${line}`, problem: `imports ${target}, but runs in the browser${through}` });
      } else if (!importers.has(target) && target !== REPLACED_IN_BUNDLES) {
        importers.set(target, where);
      }
    }
  }
  return findings;
}
