import { NOBODYS } from '../../platform/fs/junk.ts';
import { meantBy } from './near.ts';
import { saysWhat } from './one-person.ts';
import { MAY_BE_WORK } from './other-files.ts';
import type { Item } from './part.ts';

const MOST = 20;
const OF_THE_COURSE = /\b(syllabus|rubric|grad(es?|ing)|slides|lecture|handout|instructions|roster|screenshot|img)\b/i;
const NO_NAME = /^(notes?|report|readme|answers?|sheet|index|scan|image|hw)\d*$/i;

/** Whom a lone file may be called after: `ann`, of `ann_report.pdf`. */
function personIn(file: string): string | undefined {
  if (NOBODYS.test(file) || !MAY_BE_WORK.test(file) || meantBy(file) !== undefined) return undefined;
  const words = wordsOf(file.replace(/(\.(zip|ts))?\.\w+$/i, '').replace(/\(\d+\)|select-peers/g, ''));
  if (OF_THE_COURSE.test(words.join(' '))) return undefined;
  const name = words.filter((word) => /^\d+$/.test(word) || !(saysWhat(word) || NO_NAME.test(word))).join(' ');
  return name === '' || saysWhat(name) ? undefined : name;
}

function wordsOf(name: string): string[] {
  return name
    .normalize()
    .split(/[-_., ]+/)
    .filter(Boolean);
}

interface Row {
  readonly name: string;
  readonly items: Item[];
}

/** Nobody's files, as a row for each new name in them and as names to pass over. */
export function loneFiles(
  nobodys: readonly Item[],
  known: readonly string[],
  most: number,
): { readonly rows: readonly Row[]; readonly passedOver: readonly string[] } {
  const keyOf = (name: string): string => wordsOf(name.toLowerCase()).sort().join();
  const taken = new Set(known.map(keyOf));
  const rows = new Map<string, Row>();
  const names: string[] = [];
  for (const item of nobodys) {
    const { parts } = item;
    const name = parts.slice(0, -1).some((part) => part.startsWith('.')) ? undefined : personIn(parts.at(-1) ?? '');
    const key = keyOf(name ?? '');
    if (rows.has(key)) rows.get(key)!.items.push(item);
    else if (name === undefined || taken.has(key) || rows.size >= most) names.push(parts.join('/'));
    else rows.set(key, { name, items: [item] });
  }
  const passedOver = names.length > MOST ? [...names.slice(0, MOST), `${names.length - MOST} more`] : names;
  return { rows: [...rows.values()], passedOver };
}
