import { fillGaps, withoutMarks } from '../content/gaps.ts';
import { withoutComments } from '../content/without-comments.ts';
import { findImports, replaceImports } from './imports.ts';

/** Code is compared as word n-grams, because single words also occur in the learner's own helpers. */
const NGRAM_SIZE = 3;
/** If a file has all the comments of an old version, each line reworded since then counts as this many n-grams. */
const COMMENT_WEIGHT = 10;
const COMMENT = /\/\/.*\r?\n|\/\*(?:[^*]|\*(?!\/))*\*\//g;

/**
 * Finds the starter version that a learner's file began as, by comparing code and comments. Ties go to the first
 * version, which is the current one.
 */
export function originOf(source: string, versions: readonly string[]): string {
  const present = commentsOf(source);
  const isPresent = (line: string): boolean => present.some((own) => own.startsWith(line));
  const current = commentsOf(versions[0]!);
  const compacted = compact(source);
  const fits = versions.map((version) => {
    const comments = commentsOf(version);
    const found = comments.filter(isPresent).length;
    const dated = found < comments.length ? 0 : comments.filter((line) => !versions[0]!.includes(line)).length;
    // Newer comments do not appear by chance. They count against this version unless its own are present too.
    const hasOwn = comments.some((line) => !current.includes(line) && isPresent(line));
    const later = hasOwn ? 0 : current.filter((line) => !comments.includes(line) && isPresent(line)).length;
    // Learners are more likely to delete provided code than to reproduce another version's by accident.
    const codeDistance = missingIn(source, version, NGRAM_SIZE) + 2 * missingIn(version, source, NGRAM_SIZE);
    const distance = codeDistance + COMMENT_WEIGHT * (later - dated);
    // A correction may change only an operator, which the n-grams do not contain.
    const lines = withoutComments(fillGaps(withoutImports(version), () => [])).split('\n');
    const changed = lines.filter((line) => !compacted.includes(compact(line))).length;
    return { version, distance, found, changed, lacks: Number(found < comments.length) };
  });
  fits.sort((a, b) => a.distance - b.distance || b.found - a.found || a.lacks - b.lacks || a.changed - b.changed);
  return fits[0]!.version;
}

let lastMatch: { readonly key: string; readonly version: string } | undefined;

/**
 * The starter or solution that fits `source`; the current one may call helpers that an older file lacks. The search is
 * slow and ignores the gaps' contents, so most saves reuse its last result.
 */
export function matchingVersion(source: string, versions: readonly string[]): string {
  const key = [fillGaps(source, () => []), ...versions].join('\0');
  if (lastMatch?.key !== key) {
    const provided = versions.map((version) => fillGaps(version, () => []));
    lastMatch = { key, version: versions[provided.indexOf(originOf(source, provided))]! };
  }
  return lastMatch.version;
}

/** Drops the characters that a formatter may change. */
function compact(code: string): string {
  return code.replace(/[\s'";,()|]/g, '');
}

/** The lines of the comments around the gaps. */
function commentsOf(code: string): string[] {
  return withoutMarks(fillGaps(code, () => [])).match(/(?:\/\/|\/?\*+) .*\S/g) ?? [];
}

/** Counts the n-grams of the provided code that are missing from the learner's file. */
export function missingIn(source: string, given: string, size = 1): number {
  const present = countNgrams(source, size);
  return [...countNgrams(given, size)].reduce(
    (sum, [word, count]) => sum + Math.max(0, count - (present.get(word) ?? 0)),
    0,
  );
}

/** Counts the n-grams outside the gaps. Ignores formatting, comments and imports, which learners change freely. */
function countNgrams(code: string, size: number): Map<string, number> {
  const given = withoutComments(fillGaps(withoutImports(code), () => []));
  const words = new Map<string, number>();
  const all = given.match(/[\p{L}\p{N}_$]+/gu) ?? [];
  for (const key of all.map((_, i) => all.slice(i, i + size).join(' '))) words.set(key, (words.get(key) ?? 0) + 1);
  return words;
}

/** Unwraps each import onto one line, since editors wrap them differently. Comments inside it move to the end. */
export function withPlainImports(code: string): string {
  const statements = findImports(code).filter(({ kind, bindings }) => kind === 'import' && bindings.length > 0);
  return statements.reduceRight((text, { start, specifierStart }) => {
    const head = text.slice(start, specifierStart);
    const comments = head.match(COMMENT)?.map((comment) => ` ${comment.replace(/\s+/g, ' ').trim()}`) ?? [];
    const rest = text.slice(specifierStart).replace(/.*/, (line) => line + comments.join(''));
    return text.slice(0, start) + head.replace(COMMENT, ' ').replace(/\s+/g, ' ').replace(', }', ' }') + rest;
  }, code);
}

/** Removes the import statements, except for their semicolons. */
export function withoutImports(code: string): string {
  return replaceImports(code, (text, { kind }) => (kind === 'import' ? '' : text));
}

/** Is this one of the solutions, word for word with its comments, even if an editor has formatted it on saving? */
export function isCopyOf(text: string, solutions: readonly string[]): boolean {
  return solutions.map(compact).includes(compact(text));
}
