import type { SubmissionResult } from '../result-format.ts';
import type { Cell } from './csv-editor.ts';
import { isAccountOrId, type Columns } from './detect-columns.ts';

/** Normalized forms of a name, for matching submissions to gradebook rows. The most reliable comes first. */
interface NameKeys {
  /** The words of the name, in any order. */
  readonly name: readonly string[];
  /** The name without separators, as Canvas writes it, and the local part of an email address. */
  readonly letters: readonly string[];
  /** The name without accents, as learners type it in file names. */
  readonly ascii: readonly string[];
}

export function keysOfSubmission({ name }: SubmissionResult): NameKeys {
  // Strip the ID suffix that distinguishes namesakes, and any subfolder prefix.
  const bare = name.replace(/ \([^()]*\)$/, '').replace(/^.*\//, '');
  return {
    name: [...new Set([sortedWords(bare), sortedWords(name)])].filter(Boolean),
    letters: [...new Set([lettersOnly(bare), normalize(name)])].filter(Boolean),
    ascii: spellings(bare)
      .flatMap((each) => [sortedWords(each), lettersOnly(each)])
      .filter(Boolean),
  };
}

export function keysOfRow(row: readonly Cell[], { identityColumns: people, name, surname }: Columns): NameKeys {
  const texts = people.map((column) => row[column]?.text.trim() ?? '').filter((text) => text !== '');
  const first = row[name]?.text.trim() ?? '';
  const last = surname === undefined ? '' : (row[surname]?.text.trim() ?? '');
  const localParts = texts.filter((text) => text.includes('@')).map((text) => text.split('@', 1)[0]!);
  return {
    name: [sortedWords(`${first} ${last}`)].filter(Boolean),
    letters: [
      ...new Set([
        lettersOnly(`${first}${last}`),
        lettersOnly(`${last}${first}`),
        lettersOnly(first.split(',').reverse().join('')),
        ...localParts.map(normalize),
        ...localParts.map(lettersOnly),
        ...texts.map((text) => normalize(text).replace(/^#/, '')),
      ]),
    ].filter(Boolean),
    ascii: spellings(`${first} ${last}`).flatMap((each) => [sortedWords(each), lettersOnly(each)]),
  };
}

/** A shorter ID would be found in `hw2` or `steps (1)`. */
const MIN_PHRASE_LENGTH = 3;
const MAX_PHRASE_WORDS = 8;

/** A row's name and IDs, as phrases to look for in an upload's name. */
export function phrasesOfRow(row: readonly Cell[], columns: Columns): string[] {
  const ids = columns.titles.flatMap((title, column) =>
    isAccountOrId(title) && column !== columns.internal?.column ? [(row[column]?.text ?? '').split('@', 1)[0]!] : [],
  );
  const phrases = [nameIn(row, columns), ...ids].flatMap(spellings).map(sortedWords);
  return phrases.filter((phrase) => phrase.length >= MIN_PHRASE_LENGTH);
}

/**
 * Whether a phrase may be in the upload's name by chance. A short number may be a course's, and a login that begins
 * its owner's name, such as `will`, may be another person's name.
 */
export function isWeakPhrase(phrase: string, row: readonly Cell[], columns: Columns): boolean {
  const nameWords = spellings(nameIn(row, columns)).flatMap(wordsOf);
  return /^\d{1,4}$/.test(phrase) || nameWords.some((word) => word.startsWith(phrase));
}

/** Every run of whole words in an upload's name, with its words sorted. */
export function phrasesIn(name: string): string[] {
  return spellings(name).flatMap((spelling) => {
    const words = wordsOf(spelling);
    return words.flatMap((_, start) =>
      Array.from({ length: MAX_PHRASE_WORDS }, (_, more) =>
        words
          .slice(start, start + more + 1)
          .sort()
          .join(' '),
      ),
    );
  });
}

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
const SYSTEMS_WITH_INTERNAL_IDS = new Set<string | undefined>(['moodle', 'canvas', 'brightspace']);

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

/** True if the submission and the row both have a name, and the names have no part in common. */
export function hasUnrelatedName({ name, id }: SubmissionResult, row: readonly Cell[], columns: Columns): boolean {
  if (name === id || !/^[^\d@#]+$/.test(nameIn(row, columns))) return false;
  // With anonymous marking, both contain Moodle's word for "participant".
  const text = `${nameIn(row, columns)} ${row[columns.internal?.column ?? 0]?.text.replaceAll(/\d/g, '') ?? ''}`;
  // Canvas runs the words together, and may drop letters with accents.
  const parts = [...spellings(text), text.replaceAll(/\P{ASCII}/gu, '')].flatMap((each) =>
    sortedWords(each).split(' '),
  );
  const submissionWords = spellings(name).flatMap((each) => sortedWords(each).split(' ').map(lettersOnly));
  const significant = parts.map(lettersOnly).filter((part) => !/^\w?$/.test(part));
  return !significant.some((part) => submissionWords.some((word) => word.startsWith(part) || word.endsWith(part)));
}

/** For example, `Müller` gives `muller` and `mueller`. */
function spellings(name: string): string[] {
  const decomposed = normalize(name).normalize('NFD').replaceAll('ß', 'ss');
  return [decomposed, decomposed.replaceAll('\u0308', 'e')].map((each) => each.replaceAll(/[\u0300-\u036f]/g, ''));
}

export function normalize(text: string): string {
  return text.normalize('NFKC').toLowerCase().trim();
}

export function wordsOf(text: string): string[] {
  return normalize(text)
    .split(/[^\p{L}\p{N}\p{M}']+/u)
    .filter(Boolean);
}

function sortedWords(text: string): string {
  return wordsOf(text).sort().join(' ');
}

function lettersOnly(text: string): string {
  return normalize(text).replaceAll(/[^\p{L}\p{N}\p{M}]/gu, '');
}
