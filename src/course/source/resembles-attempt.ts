/** Tells whether a caught-up step has the learner's own code in it again. The browser uses this too. */
import { starterOf } from '../content/gaps.ts';
import { withoutComments } from '../content/without-comments.ts';

const PHRASE_WORDS = 3;

/**
 * True if `text` keeps more of what was unique to the attempt than of what is unique to the reference solution.
 * `solutions` has every version of that solution, the current one first.
 */
export function resemblesAttempt(step: number, text: string, attempt: string, solutions: readonly string[]): boolean {
  const [solution] = solutions;
  if (solution === undefined || text === solution) return false;
  const current = phrasesIn(text);
  const attempted = phrasesIn(attempt);
  const starter = phrasesIn(starterOf(solution, step));

  function shareKept(source: ReadonlySet<string>, other: ReadonlySet<string>): number {
    const unique = [...source].filter((phrase) => !other.has(phrase) && !starter.has(phrase));
    return unique.filter((phrase) => current.has(phrase)).length / Math.max(1, unique.length);
  }

  return solutions
    .map(phrasesIn)
    .every((reference) => shareKept(attempted, reference) > shareKept(reference, attempted));
}

/** True if `text` keeps most of what the solution adds to the starter. Own code for a short gap may do so too. */
export function continuesSolution(step: number, text: string, [solution]: readonly string[]): boolean {
  if (solution === undefined) return false;
  const [current, starter] = [phrasesIn(text), phrasesIn(starterOf(solution, step))];
  const unique = [...phrasesIn(solution)].filter((phrase) => !starter.has(phrase));
  return 2 * unique.filter((phrase) => current.has(phrase)).length > unique.length;
}

function phrasesIn(code: string): Set<string> {
  const words = withoutComments(code).match(/[\p{L}\p{N}_$]+/gu) ?? [];
  return new Set(words.map((_, index) => words.slice(index, index + PHRASE_WORDS).join(' ')));
}
