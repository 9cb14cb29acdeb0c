import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { IntakeError } from '../../../src/platform/archives/limits.ts';
import { suggestSimilarFile } from '../../../src/course/source/misplaced-files.ts';

/** Something that is handed over: a folder or an archive. */
export interface Handed {
  readonly path: string;
  /** The names in the folder that are meant, where not all are. */
  readonly only?: readonly string[];
  /** Everything in it belongs to one learner, as in a Gradescope upload. */
  readonly isOneLearner?: true;
}

/**
 * What is meant by these paths. Several in one folder are that folder, and what was not named is not in it: so a
 * class is the same whether the folder is given or, by a pattern, what is in it. `*` at the end is understood
 * too, for shells that leave it alone.
 */
export function findSubmissions(paths: readonly string[]): Handed[] {
  const named = [...new Set(paths.map((path) => {
    const whole = resolve(path.replace(/[\\/]\*$/, ''));
    if (lstatSync(whole, { throwIfNoEntry: false }) === undefined) {
      throw new IntakeError(`${path}: ${suggestSimilarFile(path) ?? 'no such file or folder'}`);
    }
    // Of several, some may come from a pattern, and then a link among them is somebody else's.
    return paths.length === 1 && existsSync(whole) ? realpathSync(whole) : whole;
  }))].sort();
  const folders = new Map<string, string[]>();
  for (const path of named) folders.set(dirname(path), [...(folders.get(dirname(path)) ?? []), path]);
  return [...folders].map(([path, inside]) => (inside.length === 1 ? { path: inside[0]! } : { path, only: inside.map((each) => basename(each)) }));
}
