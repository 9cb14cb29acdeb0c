/** Follows a file's relative imports. The caller supplies the files. */
import { posix } from 'node:path';
import { importCandidates } from './import-candidates.ts';
import { findImports } from './imports.ts';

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
