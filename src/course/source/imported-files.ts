import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { slashed } from '../../platform/fs/slashed.ts';
import { decode } from '../../platform/fs/text-encoding.ts';
import { importCandidates } from './import-candidates.ts';
import { ALL_STEPS, fileOf, type Step } from '../content/steps.ts';
import { withoutComments } from '../content/without-comments.ts';

/** Files in `steps/` that ship with the workshop. */
export const PROVIDED_FILES = /^((README|hints)\.md|tsconfig\.json|console\.d\.ts)$/;

/** Whether a file in `steps/` is a test, as opposed to protocol code. */
export function isOwnTest(name: string): boolean {
  return name.endsWith('.test.ts');
}

const STATEMENT = /^[ \t]*(?:import(?=[\s{*'"])|export(?= ?[{*]))(?! type )[^;'"]*/;
const IMPORT = new RegExp(String.raw`(?:${STATEMENT.source}|\bawait import\(\s*)['"](\.\.?/[^'"]+)['"]`, 'gm');

/** The learner's helper files that a step imports, directly or transitively. They may not exist. */
export function helpersOf(folder: string, step: Step, within = folder): string[] {
  const stepFiles = ALL_STEPS.map((each) => resolve(folder, fileOf(each)));
  return importsOf(
    resolve(folder, fileOf(step)),
    (path) => path.startsWith(resolve(within) + sep) && !stepFiles.includes(path),
  );
}

/** The files that `entry` imports, directly or through files that `isFollowed` accepts. */
export function importsOf(entry: string, isFollowed: (path: string) => boolean): string[] {
  const files = new Set([entry]);
  for (const file of files) {
    if (!isFile(file)) continue;
    for (const [, name = ''] of withoutComments(decode(readFileSync(file))).matchAll(IMPORT)) {
      const path = resolveImport(resolve(dirname(file), name));
      if (isFollowed(path)) files.add(path);
    }
  }
  return [...files].slice(1);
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
