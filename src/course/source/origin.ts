import { fillGaps, withoutMarks } from '../content/gaps.ts';
import { withoutComments } from '../content/without-comments.ts';

/** Code is compared in runs of so many words. Single words are in the learner's own helpers too. */
const RUN = 3;
/** If a file has all comments of an old version, each line that we have since changed counts as so many runs. */
const COMMENT_WEIGHT = 10;
const COMMENT = /\/\/.*\r?\n|\/\*(?:[^*]|\*(?!\/))*\*\//g;
const IMPORT = new RegExp(String.raw`^(import\s(?:${COMMENT.source}|[^;'"/])*\bfrom\s)(.*)`, 'gm');

/**
 * The version of the given code that this file began with: the one whose code and comments fit best. Of equals it is
 * the first, which is today's.
 */
export function originOf(mine: string, versions: readonly string[]): string {
  const there = commentsOf(mine);
  const isThere = (line: string): boolean => there.some((own) => own.startsWith(line));
  const today = commentsOf(versions[0]!);
  const fits = versions.map((version) => {
    const comments = commentsOf(version);
    const found = comments.filter(isThere).length;
    const dated = found < comments.length ? 0 : comments.filter((line) => !versions[0]!.includes(line)).length;
    // Nobody writes our later comments by chance. With none of its own in the file, this version is too old.
    const hasOwn = comments.some((line) => !today.includes(line) && isThere(line));
    const later = hasOwn ? 0 : today.filter((line) => !comments.includes(line) && isThere(line)).length;
    // People delete our code more often than they happen to write that of another version.
    const ofCode = missingIn(mine, version, RUN) + 2 * missingIn(version, mine, RUN);
    const distance = ofCode + COMMENT_WEIGHT * (later - dated);
    return { version, distance, found, lacks: Number(found < comments.length) };
  });
  return fits.toSorted((a, b) => a.distance - b.distance || b.found - a.found || a.lacks - b.lacks)[0]!.version;
}

/** The lines of the comments around the gaps. */
function commentsOf(code: string): string[] {
  return withoutMarks(fillGaps(code, () => [])).match(/(?:\/\/|\/?\*+) .*\S/g) ?? [];
}

/** How many words, or runs of words, of the code that was given are no longer in somebody's file. */
export function missingIn(mine: string, given: string, run = 1): number {
  const there = wordsOf(mine, run);
  return [...wordsOf(given, run)].reduce((sum, [word, count]) => sum + Math.max(0, count - (there.get(word) ?? 0)), 0);
}

/** How often each run of words stands in the code that was given. Layout, comments and imports are everybody's own. */
function wordsOf(code: string, run: number): Map<string, number> {
  const given = withoutComments(fillGaps(withPlainImports(code), () => [])).replace(/^import .*$/gm, '');
  const words = new Map<string, number>();
  const all = given.match(/[\p{L}\p{N}_$]+/gu) ?? [];
  for (const key of all.map((_, i) => all.slice(i, i + run).join(' '))) words.set(key, (words.get(key) ?? 0) + 1);
  return words;
}

/** Imports on a line each: editors wrap them as they like. Comments inside an import move to the end of its line. */
export function withPlainImports(code: string): string {
  return code.replace(IMPORT, (_, head: string, rest: string) => {
    const comments = head.match(COMMENT)?.map((comment) => ` ${comment.replace(/\s+/g, ' ').trim()}`) ?? [];
    return head.replace(COMMENT, ' ').replace(/\s+/g, ' ').replace(', }', ' }') + rest + comments.join('');
  });
}

/** Is this one of the solutions, word for word with its comments, even if an editor has formatted it on saving? */
export function isCopyOf(text: string, solutions: readonly string[]): boolean {
  const bare = (code: string): string => code.replace(/[\s'";,()|]/g, '');
  return solutions.map(bare).includes(bare(text));
}
