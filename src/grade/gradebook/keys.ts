import type { SubmissionResult } from '../result.ts';
import type { Cell } from './cells.ts';
import type { Columns } from './columns.ts';

/** What somebody may be known by, the surest first. */
interface Keys {
  /** The words of the name, in any order. */
  readonly name: readonly string[];
  /** The letters of the name alone, as Canvas writes them, and the part of an address before the @. */
  readonly letters: readonly string[];
  /** The name as people type it for a file, without accents. */
  readonly ascii: readonly string[];
}

export function keysOfPerson({ name }: SubmissionResult): Keys {
  // Two of one name have their id behind it, and people in groups have the group in front.
  const bare = name.replace(/ \([^()]*\)$/, '').replace(/^.*\//, '');
  return {
    name: [...new Set([words(bare), words(name)])].filter(Boolean),
    letters: [...new Set([letters(bare), plain(name)])].filter(Boolean),
    ascii: spellings(bare)
      .flatMap((each) => [words(each), letters(each)])
      .filter(Boolean),
  };
}

/** Of a row, everything that stands before the first points may say whose it is. */
export function keysOfRow(row: readonly Cell[], { people, name, surname }: Columns): Keys {
  const texts = people.map((column) => row[column]?.text.trim() ?? '').filter((text) => text !== '');
  const first = row[name]?.text.trim() ?? '';
  const last = surname === undefined ? '' : (row[surname]?.text.trim() ?? '');
  const local = texts.filter((text) => text.includes('@')).map((text) => text.split('@', 1)[0]!);
  return {
    name: [words(`${first} ${last}`)].filter(Boolean),
    letters: [
      ...new Set([
        letters(`${first}${last}`),
        letters(`${last}${first}`),
        letters(first.split(',').reverse().join('')),
        ...local.map(plain),
        ...local.map(letters),
        ...texts.map((text) => plain(text).replace(/^#/, '')),
      ]),
    ].filter(Boolean),
    ascii: spellings(`${first} ${last}`).flatMap((each) => [words(each), letters(each)]),
  };
}

const GROUP = /^(team|group|groupe|gruppe|grupo|gruppo|groep|grupa|grupp|ryhmä)$/i;

/** The groups that a row belongs to, as {@link groupKey} spells them. */
export function groupsIn(row: readonly Cell[], { titles }: Columns): string[] {
  const cells = row.filter((_, column) => GROUP.test(titles[column] ?? ''));
  return cells.map(({ text }) => groupKey(text)).filter(Boolean);
}

/** In folder names, Moodle replaces underscores and drops characters that are unsafe in a path. */
export function groupKey(name: string): string {
  return plain(name)
    .replaceAll(/&amp;|amp;|[&<>"`|':\\/]/g, '')
    .replaceAll(/[\s_]+/g, ' ');
}

export function nameIn(row: readonly Cell[], { name, surname = -1 }: Columns): string {
  return `${row[name]?.text ?? ''} ${row[surname]?.text ?? ''}`.trim();
}

/** Their exports have a number of their own, which is no student number or login, however alike they look. */
const INTERNAL = new Set<string | undefined>(['moodle', 'canvas', 'brightspace']);

/** The ids in a row that can be of the kind which `system` writes into its exports. */
export function idsIn(row: readonly Cell[], { people, titles, internal }: Columns, system?: string): string[] {
  const isOfItsKind = (column: number): boolean => {
    if (system === undefined) return true;
    if (system === internal?.system) return column === internal.column;
    if (column === internal?.column) return false;
    return !INTERNAL.has(system) || new RegExp(`^(user ?)?id(entifier)?$|${system}`, 'i').test(titles[column]!);
  };
  const texts = people.filter(isOfItsKind).map((column) => row[column]?.text ?? '');
  // "Participant 1234567" is how Moodle writes the number in the names of its folders.
  return texts.flatMap((text) => [plain(text), ...(/^\D*(\d+)$/.exec(text.trim())?.slice(1) ?? [])]);
}

/** Both have a name, and no part of the one is in the other. */
export function isStranger({ name, id }: SubmissionResult, row: readonly Cell[], columns: Columns): boolean {
  if (name === id || !/^[^\d@#]+$/.test(nameIn(row, columns))) return false;
  // Where names are hidden, Moodle's word for a participant stands in both.
  const text = `${nameIn(row, columns)} ${row[0]!.text.replaceAll(/\d/g, '')}`;
  // Canvas runs the words together, and may drop letters with accents.
  const parts = [...spellings(text), text.replaceAll(/\P{ASCII}/gu, '')].flatMap((each) => words(each).split(' '));
  const own = spellings(name).flatMap((each) => words(each).split(' ').map(letters));
  const telling = parts.map(letters).filter((part) => !/^\w?$/.test(part));
  return !telling.some((part) => own.some((word) => word.startsWith(part) || word.endsWith(part)));
}

/** `muller` and `mueller`, of `Müller`. */
function spellings(name: string): string[] {
  const apart = plain(name).normalize('NFD').replaceAll('ß', 'ss');
  return [apart, apart.replaceAll('\u0308', 'e')].map((each) => each.replaceAll(/[\u0300-\u036f]/g, ''));
}

export function plain(text: string): string {
  return text.normalize('NFKC').toLowerCase().trim();
}

function words(text: string): string {
  return plain(text)
    .split(/[^\p{L}\p{N}\p{M}']+/u)
    .filter(Boolean)
    .sort()
    .join(' ');
}

function letters(text: string): string {
  return plain(text).replaceAll(/[^\p{L}\p{N}\p{M}]/gu, '');
}
