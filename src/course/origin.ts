import { fillGaps } from './gaps.ts';

/**
 * The version of the given code that this file began with: the one of which least code is missing. Between versions
 * with the same code their comments decide, and of equals it is the first.
 */
export function originOf(mine: string, versions: readonly string[]): string {
  const there = new Set(commentsOf(mine));
  const fits = versions.map((version) => {
    const comments = commentsOf(version);
    const found = comments.filter((line) => there.has(line)).length;
    return { version, missing: missingIn(mine, version), found, absent: comments.length - found };
  });
  return fits.toSorted((a, b) => a.missing - b.missing || b.found - a.found || a.absent - b.absent)[0]!.version;
}

/** The lines of the comments around the gaps. */
function commentsOf(code: string): string[] {
  return fillGaps(code, () => []).match(/(?:\/\/|\/?\*+) .*\S/g) ?? [];
}

/** How many words of the code that was given are no longer in somebody's file. */
export function missingIn(mine: string, given: string): number {
  const there = wordsOf(mine);
  return [...wordsOf(given)].reduce((sum, [word, count]) => sum + Math.max(0, count - (there.get(word) ?? 0)), 0);
}

/** How often each word stands in the code that was given. Layout, comments and imports are everybody's own. */
function wordsOf(code: string): Map<string, number> {
  const given = fillGaps(withPlainImports(code), () => []).replace(/^import .*$|\/\*[\s\S]*?\*\/|\/\/.*$/gm, '');
  const words = new Map<string, number>();
  for (const [word] of given.matchAll(/[\p{L}\p{N}_$]+/gu)) words.set(word, (words.get(word) ?? 0) + 1);
  return words;
}

/** Imports on a line each: editors wrap them as they like. */
export function withPlainImports(code: string): string {
  return code.replace(/^import\s[^;'"]*\sfrom\s/gm, (head) => head.replace(/\s+/g, ' ').replace(', }', ' }'));
}

/** Is this one of the solutions, word for word with its comments, even if an editor has formatted it on saving? */
export function isCopyOf(text: string, solutions: readonly string[]): boolean {
  const bare = (code: string): string => code.replace(/[\s'";,()|]/g, '');
  return solutions.map(bare).includes(bare(text));
}
