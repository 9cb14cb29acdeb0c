/** What identifies a gradebook's row: its name, its groups, and the IDs that an LMS knows it by. */
import type { Cell } from './csv-editor.ts';
import type { Columns } from './detect-columns.ts';
import { normalize } from './name-forms.ts';

const GROUP = /^(team|group|groupe|gruppe|grupo|gruppo|groep|grupa|grupp|ryhmä)$/i;

/** The groups that a row belongs to, as {@link groupKey} spells them. */
export function groupsIn(row: readonly Cell[], { titles }: Columns): string[] {
  const cells = row.filter((_, column) => GROUP.test(titles[column] ?? ''));
  return cells.map(({ text }) => groupKey(text)).filter(Boolean);
}

/** In folder names, Moodle replaces underscores and drops characters that are unsafe in a path. */
export function groupKey(name: string): string {
  return normalize(name)
    .replaceAll(/&amp;|amp;|[&<>"`|':\\/]/g, '')
    .replaceAll(/[\s_]+/g, ' ');
}

export function nameIn(row: readonly Cell[], { name, surname = -1 }: Columns): string {
  return `${row[name]?.text ?? ''} ${row[surname]?.text ?? ''}`.trim();
}

/** These systems export an internal ID, which is not a student number or login even if it looks like one. */
export const SYSTEMS_WITH_INTERNAL_IDS = new Set<string | undefined>(['moodle', 'canvas', 'brightspace']);

/** The IDs in a row that are comparable with those in an export from `system`. */
export function idsIn(
  row: readonly Cell[],
  { identityColumns: people, titles, internal, name }: Columns,
  system?: string,
): string[] {
  const isComparable = (column: number): boolean => {
    if (system === undefined) return true;
    if (system === internal?.system) return column === internal.column;
    if (column === internal?.column) return false;
    return (
      !SYSTEMS_WITH_INTERNAL_IDS.has(system) ||
      new RegExp(`^(user ?)?id(entifier)?$|${system}`, 'i').test(titles[column]!)
    );
  };
  const texts = people.filter(isComparable).map((column) => row[column]?.text ?? '');
  // A Canvas quiz appends the ID to the name, so digits at the end of a name look like part of the ID.
  const digits = system === 'canvas' ? /\d+$/.exec(row[name]?.text.replaceAll(/[^-\w ]/g, '').trim() ?? '') : null;
  if (digits !== null) texts.push(...texts.map((id) => digits[0] + id));
  // Moodle's worksheet says "Participant 1234567" where its folder names have only the number.
  return texts.flatMap((text) => [normalize(text), ...(/^\D*(\d+)$/.exec(text.trim())?.slice(1) ?? [])]);
}

/** Finds the items with any of the given keys. */
export type Lookup<Key, T> = (keys: readonly Key[]) => T[];

export function buildLookup<T, Key>(all: readonly T[], keysOf: (each: T) => readonly Key[]): Lookup<Key, T> {
  const index = new Map<Key, Set<T>>();
  for (const each of all) for (const key of keysOf(each)) index.set(key, (index.get(key) ?? new Set<T>()).add(each));
  return (keys) => [...new Set(keys.flatMap((key) => [...(index.get(key) ?? [])]))];
}
