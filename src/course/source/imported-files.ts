import { existsSync, readFileSync, statSync } from 'node:fs';
import { posix, relative, resolve, sep } from 'node:path';
import { slashed } from '../../platform/fs/slashed.ts';
import { decode } from '../../platform/fs/text-encoding.ts';
import { importCandidates } from './import-candidates.ts';
import { ALL_STEPS, fileOf, type Step } from '../content/steps.ts';
import { findImports, type Import } from './imports.ts';

/** Files in `steps/` that ship with the workshop. */
export const PROVIDED_FILES = /^((README|hints)\.md|tsconfig\.json|console\.d\.ts)$/;

/** Returns a file's text, or undefined if there is no such file. Names use forward slashes. */
export type FileReader = (name: string) => string | undefined;

export interface ImportGraph {
  /** The entries, then the files that they load, directly or not. The text of a missing file is undefined. */
  readonly files: ReadonlyMap<string, string | undefined>;
  /** False if a file computes the name of an import or gives an absolute one, and so may load any other file. */
  readonly isComplete: boolean;
}

const scanned = new Map<string, { readonly text: string; readonly imports: readonly Import[] }>();

/** The steps share most of their files, so each version of a file is scanned once. */
function importsIn(name: string, text: string): readonly Import[] {
  if (scanned.get(name)?.text !== text) scanned.set(name, { text, imports: findImports(text) });
  return scanned.get(name)!.imports;
}

/** Follows relative imports to the files that `isFollowed` accepts. Imports of types load nothing. */
export function importGraph(
  entries: readonly string[],
  read: FileReader,
  isFollowed: (name: string) => boolean,
): ImportGraph {
  const files = new Map(entries.map((name) => [name, read(name)]));
  let isComplete = true;
  for (const [importer, text] of files) {
    for (const { specifier, isTypeOnly } of importsIn(importer, text ?? '')) {
      if (specifier === undefined || /^(\/|file:)/.test(specifier)) isComplete = false;
      if (isTypeOnly || !specifier?.startsWith('.')) continue;
      // A query such as `?raw` is for Vite. The leading slashes of a Windows network path must stay.
      const path = (importer.startsWith('//') ? '/' : '') + posix.join(importer, '..', specifier.replace(/\?.*/, ''));
      const candidates = importCandidates(path);
      const name = candidates.find((each) => files.has(each) || read(each) !== undefined) ?? candidates[0];
      if (!files.has(name) && isFollowed(name)) files.set(name, read(name));
    }
  }
  return { files, isComplete };
}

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

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
