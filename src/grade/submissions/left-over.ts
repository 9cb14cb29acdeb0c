import type { Entry } from '../archives/entry.ts';
import { NEVER_ENTERED } from '../archives/limits.ts';
import { itemOf, type Item, type Part } from './part.ts';

/** Where each file belongs, so that none is lost without a word. */
export interface LeftOver {
  /** What lies in a part, and beside the parts of one person, with paths from there. */
  readonly files: ReadonlyMap<Part | readonly Part[], readonly Item[]>;
  readonly nobodys: readonly Item[];
}

/**
 * Gives each file to the one person who has something in its folder, or in the nearest one above.
 *
 * @param groups the parts, by person
 * @param isClass what lies at the top is nobody's, even where only one person was found
 */
export function leftOver(entries: readonly Entry[], groups: readonly (readonly Part[])[], isClass: boolean): LeftOver {
  const owners = new Map<string, Part | readonly Part[] | undefined>(isClass ? [['', undefined]] : []);
  for (const group of groups) {
    const above = new Set(group.flatMap(({ inside }) => pathsTo(inside.split('/'))));
    for (const path of above) owners.set(path, owners.has(path) ? undefined : group);
  }
  for (const part of groups.flat()) owners.set(part.inside, part);
  const files = new Map<Part | readonly Part[], Item[]>();
  const nobodys: Item[] = [];
  for (const { entry, parts } of entries.map(itemOf)) {
    if (entry.kind !== 'file' || parts.some((part) => NEVER_ENTERED.has(part))) continue;
    const paths = pathsTo(parts);
    const depth = paths.findLastIndex((path) => owners.has(path));
    const owner = owners.get(paths[depth] ?? '');
    if (owner === undefined) nobodys.push({ entry, parts });
    else if (depth < parts.length) {
      if (!files.has(owner)) files.set(owner, []);
      files.get(owner)!.push({ entry, parts: parts.slice(depth) });
    }
  }
  return { files, nobodys };
}

/** Nobody's steps are looked for deeper. */
const DEEPEST = 40;

/** ``, `a` and `a/b`, of `a/b`. */
function pathsTo(parts: readonly string[]): string[] {
  return ['', ...parts.slice(0, DEEPEST)].map((_, i) => parts.slice(0, i).join('/'));
}
