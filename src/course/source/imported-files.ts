import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { decode } from '../../platform/fs/decode.ts';
import { filesMeantBy } from './files-meant-by.ts';
import { ALL_STEPS, fileOf, type Step } from '../content/steps.ts';
import { withoutComments } from '../content/without-comments.ts';

/** Files in `steps/` that the workshop has put there. */
export const NOT_THEIRS = /^((README|hints)\.md|tsconfig\.json|console\.d\.ts)$/;

const STATEMENT = /^[ \t]*(?:import(?=[\s{*'"])|export(?= ?[{*]))(?! type )[^;'"]*/;
const IMPORT = new RegExp(String.raw`(?:${STATEMENT.source}|\bawait import\(\s*)['"](\.\.?/[^'"]+)['"]`, 'gm');

/** The paths of the learner's own files that a step imports, also through one another. They may not be there. */
export function helpersOf(folder: string, step: Step, within = folder): string[] {
  const given = ALL_STEPS.map((each) => resolve(folder, fileOf(each)));
  const files = new Set([resolve(folder, fileOf(step))]);
  for (const file of files) {
    if (!isFile(file)) continue;
    for (const [, name = ''] of withoutComments(decode(readFileSync(file))).matchAll(IMPORT)) {
      const path = fileMeantBy(resolve(dirname(file), name));
      if (path.startsWith(resolve(within) + sep) && !given.includes(path)) files.add(path);
    }
  }
  return [...files].slice(1);
}

/** The file that an import leads to, or the likeliest if none is there. */
export function fileMeantBy(path: string): string {
  const files = filesMeantBy(path);
  return resolve(files.find(isFile) ?? files[0]);
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}
