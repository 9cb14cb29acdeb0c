import type { Entry } from '../../../src/platform/archives/entry.ts';
import { NEVER_ENTERED, itemOf, type Item } from '../../../src/course/source/archived-steps.ts';
import type { Part } from './part.ts';

/** Accounts for every file, so that none is dropped silently. */
export interface FileAssignment {
  /** The files inside each part, or next to one learner's parts, with paths relative to that location. */
  readonly files: ReadonlyMap<Part | readonly Part[], readonly Item[]>;
  readonly unowned: readonly Item[];
}

/**
 * Assigns each file to the only learner who has work in its folder, or in the nearest parent folder with any work.
 * `groups` holds each learner's parts. With `isClass`, top-level files have no owner even if there is only one learner.
 */
export function assignFiles(
  entries: readonly Entry[],
  groups: readonly (readonly Part[])[],
  isClass: boolean,
): FileAssignment {
  const owners = new Map<string, Part | readonly Part[] | undefined>(isClass ? [['', undefined]] : []);
  for (const group of groups) {
    const ancestors = new Set(group.flatMap(({ inside }) => pathPrefixes(inside.split('/'))));
    for (const path of ancestors) owners.set(path, owners.has(path) ? undefined : group);
  }
  for (const part of groups.flat()) owners.set(part.inside, part);
  const files = new Map<Part | readonly Part[], Item[]>();
  const unowned: Item[] = [];
  for (const { entry, parts } of entries.map(itemOf)) {
    if (entry.kind !== 'file' || parts.some((part) => NEVER_ENTERED.has(part))) continue;
    const paths = pathPrefixes(parts);
    const depth = paths.findLastIndex((path) => owners.has(path));
    const owner = owners.get(paths[depth] ?? '');
    if (owner === undefined) unowned.push({ entry, parts });
    else if (depth < parts.length) {
      if (!files.has(owner)) files.set(owner, []);
      files.get(owner)!.push({ entry, parts: parts.slice(depth) });
    }
  }
  return { files, unowned };
}

/** Steps are never searched for below this depth. */
const MAX_DEPTH = 40;

/** For `a/b`, returns the empty path, `a` and `a/b`. */
function pathPrefixes(parts: readonly string[]): string[] {
  return ['', ...parts.slice(0, MAX_DEPTH)].map((_, i) => parts.slice(0, i).join('/'));
}
