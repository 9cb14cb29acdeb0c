import type { Learner } from '../../../src/course/content/submission-record.ts';
import { ownerKey } from './group-by-name.ts';

interface Row {
  readonly name: string;
  readonly system?: string;
  readonly learner?: Learner | undefined;
}

/** More folders than this indicate a group of learners. */
const MAX_FOLDERS_PER_LEARNER = 3;
const MAX_LISTED_NAMES = 4;

/**
 * Rows may belong to one learner if they come from the same copy of the workshop, or have names such as `ann` and
 * `ann (1)`, `ann` and `ann_monday`, or `ann/laptop` and `ann/office`. They stay separate rows. Returns, by row name,
 * all rows that may be that learner's.
 */
export function findPossibleDuplicates(rows: readonly Row[]): Map<string, string[]> {
  const unidentified = rows.filter(({ system }) => system === undefined);
  const names = new Set(unidentified.map(({ name }) => name));
  function stemOf({ name }: Row): string {
    const stems = [...name.matchAll(/[-_ ]/g)].map(({ index }) => name.slice(0, index));
    return stems.find((stem) => names.has(stem)) ?? name.replace(/\/[^/]*$/, '');
  }
  const groups = [
    ...namesBy(unidentified, stemOf).filter(({ length }) => length <= MAX_FOLDERS_PER_LEARNER),
    ...namesBy(unidentified, ({ name }) => ownerKey(name.split('/'))),
    ...namesBy(unidentified, ({ learner }) => learner?.copy),
  ];
  const duplicates = new Map<string, string[]>();
  for (const group of groups) {
    for (const name of group) duplicates.set(name, [...new Set([...(duplicates.get(name) ?? []), ...group])]);
  }
  return duplicates;
}

export function describePossibleDuplicates(names: readonly string[]): string {
  const isLong = names.length > MAX_LISTED_NAMES;
  const listed = isLong ? [...names.slice(0, 2), `${names.length - 2} more rows`] : names;
  return `${listed.join(' and ')} may be the same person`;
}

/** The names of the rows that share a key with another row. */
function namesBy(rows: readonly Row[], keyOf: (row: Row) => string | undefined): string[][] {
  const groups = new Map<string, string[]>();
  for (const row of rows) {
    const key = keyOf(row);
    if (key === undefined) continue;
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(row.name);
  }
  return [...groups.values()].filter(({ length }) => length > 1);
}
