import { existsSync, readFileSync, statSync } from 'node:fs';
import { posix, relative, resolve, sep } from 'node:path';
import { slashed } from '../../platform/fs/slashed.ts';
import { decode } from '../../platform/text/encoding.ts';
import { importCandidates } from './import-candidates.ts';
import { ALL_STEPS, fileOf, type Step } from '../content/steps.ts';
import { findImports } from './imports.ts';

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

interface Scan {
  readonly text: string;
  /** For each relative import that loads a file, the names that it may resolve to. */
  readonly targets: readonly (readonly [string, ...string[]])[];
  readonly isComplete: boolean;
}

const scanned = new Map<string, Scan>();

/** The steps share most of their files, so each version of a file is scanned once. */
function scan(importer: string, text: string): Scan {
  const known = scanned.get(importer);
  if (known?.text === text) return known;
  const imports = findImports(text);
  const isComplete = imports.every(({ specifier }) => specifier !== undefined && !/^(\/|file:)/.test(specifier));
  const targets = imports.flatMap(({ specifier, isTypeOnly }) => {
    if (isTypeOnly || !specifier?.startsWith('.')) return [];
    // A query such as `?raw` is for Vite. The leading slashes of a Windows network path must stay.
    const path = (importer.startsWith('//') ? '/' : '') + posix.join(importer, '..', specifier.replace(/\?.*/, ''));
    return [importCandidates(path)];
  });
  scanned.set(importer, { text, targets, isComplete });
  return scanned.get(importer)!;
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
    const found = scan(importer, text ?? '');
    isComplete &&= found.isComplete;
    for (const candidates of found.targets) {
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
