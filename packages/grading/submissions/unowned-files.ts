import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import { intendedStepFile } from './misnamed-files.ts';
import { isGenericName } from './group-by-name.ts';
import { MAY_BE_WORK } from './ungraded-files.ts';
import type { Item } from '../../../src/course/source/archived-steps.ts';

const MAX_LISTED_FILES = 20;
const COURSE_MATERIAL =
  /\b(syllabus|rubric|grad(es?|ing)|slides|lecture|handout|instructions|roster|screenshot|img)\b/i;
const GENERIC_WORD = /^(notes?|report|readme|answers?|sheet|index|scan|image|hw)\d*$/i;

/** For example, `ann_report.pdf` gives `ann`. */
function guessLearnerName(file: string): string | undefined {
  if (JUNK_FILES.test(file) || !MAY_BE_WORK.test(file) || intendedStepFile(file) !== undefined) return undefined;
  const words = wordsOf(file.replace(/(\.(zip|ts))?\.\w+$/i, '').replace(/\(\d+\)|select-peers/g, ''));
  if (COURSE_MATERIAL.test(words.join(' '))) return undefined;
  const name = words
    .filter((word) => /^\d+$/.test(word) || !(isGenericName(word) || GENERIC_WORD.test(word)))
    .join(' ');
  return name === '' || isGenericName(name) ? undefined : name;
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

/** Creates a report row for each new learner name found among the files, and lists the remaining files as skipped. */
export function classifyUnownedFiles(
  unowned: readonly Item[],
  known: readonly string[],
  maxRows: number,
): { readonly rows: readonly Row[]; readonly passedOver: readonly string[] } {
  const keyOf = (name: string): string => wordsOf(name.toLowerCase()).sort().join();
  const taken = new Set(known.map(keyOf));
  const rows = new Map<string, Row>();
  const names: string[] = [];
  for (const item of unowned) {
    const { parts } = item;
    const name = parts.slice(0, -1).some((part) => part.startsWith('.'))
      ? undefined
      : guessLearnerName(parts.at(-1) ?? '');
    const key = keyOf(name ?? '');
    if (rows.has(key)) rows.get(key)!.items.push(item);
    else if (name === undefined || taken.has(key) || rows.size >= maxRows) names.push(parts.join('/'));
    else rows.set(key, { name, items: [item] });
  }
  const passedOver =
    names.length > MAX_LISTED_FILES
      ? [...names.slice(0, MAX_LISTED_FILES), `${names.length - MAX_LISTED_FILES} more`]
      : names;
  return { rows: [...rows.values()], passedOver };
}
