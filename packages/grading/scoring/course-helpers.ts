/**
 * An instructor's step may import helper files. Each has a version in `solutions/` and one in `steps/`, which students
 * get and may edit. Reference code always runs on the first, and a student's code never does.
 */
import { join, posix } from 'node:path';
import { readText } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { isFile, solutionHelpers } from '../../../src/course/source/imported-files.ts';
import type { Compiled } from '../sandbox/compile.ts';
import { finderAmong, pathOfImport } from '../sandbox/guest/imports.ts';
import { importedPaths, replaceImports } from '../../../src/course/source/imports.ts';
import type { Submission } from '../submissions/take-in.ts';

type Modules = ReadonlyMap<string, Compiled>;

/** One folder's version of each helper, by names such as `02-push/helpers.ts`. */
export function readHelpers(root: string, folder: 'solutions' | 'steps'): Map<string, string> {
  const names = solutionHelpers(root, ALL_STEPS).filter((name) => /\.[tj]s$/.test(name));
  const present = names.filter((name) => isFile(join(root, folder, name)));
  return new Map(present.map((name) => [name, readText(root, `${folder}/${name}`)]));
}

/** An unchanged helper is not the student's work, so it must not be reported as a file that went ungraded. */
export function withoutProvided(submission: Submission, provided: ReadonlyMap<string, string>): Submission {
  return { ...submission, files: new Map([...submission.files].filter(([name, text]) => provided.get(name) !== text)) };
}

/** A student's modules, with the reference solutions in place of the step files `replaced`. */
export function withReference(own: Modules, reference: Modules, replaced: readonly string[]): Modules {
  const helpers = [...reference.keys()].filter((name) => !ALL_STEPS.some((step) => fileOf(step) === name));
  const findHelper = finderAmong(helpers);
  const helpersImportedBy = (name: string): string[] =>
    importedPaths(reference.get(name)!.code).flatMap((path) => findHelper(pathOfImport(name, path)) ?? []);

  // Identical helpers stay shared, so that a class in one is the same class in every step.
  const differing = new Set(helpers.filter((name) => own.get(name)?.code !== reference.get(name)!.code));
  for (const name of differing) {
    for (const importer of helpers.filter((each) => helpersImportedBy(each).includes(name))) differing.add(importer);
  }

  const modules = new Map(own);
  const needed = new Set(replaced.filter((name) => reference.has(name)));
  for (const name of needed) {
    const module = reference.get(name)!;
    const code = replaceImports(module.code, (call, { specifier }) => {
      const helper = specifier === undefined ? undefined : findHelper(pathOfImport(name, specifier));
      if (helper === undefined || !differing.has(helper)) return call;
      needed.add(helper);
      return `require("./${posix.relative(`/${posix.dirname(name)}`, `/${referenceName(helper)}`)}")`;
    });
    modules.set(differing.has(name) ? referenceName(name) : name, { ...module, code });
  }
  return modules;
}

function referenceName(helper: string): string {
  return `${helper}.reference.ts`;
}
