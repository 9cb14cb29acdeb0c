import { existsSync, readFileSync, statSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { slashed } from '../../platform/fs/slashed.ts';
import { decode } from '../../platform/text/encoding.ts';
import { importCandidates } from './import-candidates.ts';
import { ALL_STEPS, stepsBefore, stepsRunBy } from '../content/course-steps.ts';
import { fileOf, type Step } from '../content/step.ts';
import { importGraph } from './import-graph.ts';

/** Files in `steps/` that ship with the workshop. */
export const PROVIDED_FILES = /^((README|hints)\.md|(step|tsconfig)\.json|console\.d\.ts)$/;

/** A `FileReader` for absolute paths, in whichever encoding the learner's editor saved. */
export function readSource(path: string): string | undefined {
  return isFile(path) ? decode(readFileSync(path)) : undefined;
}

/** The learner's helper files that a step imports, directly or transitively. They may not exist. */
export function helpersOf(folder: string, step: Step, within = folder): string[] {
  const stepFiles = ALL_STEPS.map((each) => resolve(folder, fileOf(each)));
  const isHelper = (path: string): boolean => path.startsWith(resolve(within) + sep) && !stepFiles.includes(path);
  const { files } = importGraph([slashed(resolve(folder, fileOf(step)))], readSource, (name) =>
    isHelper(resolve(name)),
  );
  return [...files.keys()].slice(1).map((name) => resolve(name));
}

/** The steps whose files a run of the code in `folder` loads, ending with `step`. A learner may have added imports. */
export function stepsLoadedBy(folder: string, step: Step): Step[] {
  const pathOf = (each: Step): string => slashed(resolve(folder, fileOf(each)));
  const isInFolder = (name: string): boolean => resolve(name).startsWith(resolve(folder) + sep);
  const { files } = importGraph([pathOf(step)], readUnlessLocked, isInFolder);
  const needed = stepsRunBy(step);
  return [...stepsBefore(step).filter((each) => needed.includes(each) || files.has(pathOf(each))), step];
}

/** The helper files that these steps' reference solutions import, by names such as `02-push/helpers.ts`. */
export function solutionHelpers(root: string, steps: readonly Step[]): string[] {
  const folder = resolve(root, 'solutions');
  const files = new Set(steps.flatMap((step) => helpersOf(folder, step)));
  return [...files].filter(isFile).map((file) => slashed(relative(folder, file)));
}

/** The file that an import resolves to, or the most likely candidate if none exists. */
export function resolveImport(path: string): string {
  const files = importCandidates(path);
  return resolve(files.find(isFile) ?? files[0]);
}

/** Also undefined for a file that an editor is saving. */
export function readUnlessLocked(path: string): string | undefined {
  try {
    return readSource(path);
  } catch {
    return undefined;
  }
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
