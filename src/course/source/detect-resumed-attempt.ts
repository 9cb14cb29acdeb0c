/** An editor's undo, or Git, can bring back a learner's code after a catch-up without leaving a backup. */
import { starterOf } from '../content/gaps.ts';
import { earlierSolutionsOf, solutionIfGiven } from '../content/material.ts';
import type { Step } from '../content/steps.ts';
import { withoutComments } from '../content/without-comments.ts';

const PHRASE_WORDS = 3;

/** True if `text` keeps more of what was unique to the attempt than of what is unique to the reference solution. */
export function resumesAttempt(root: string, step: Step, text: string, attempt: string): boolean {
  const solution = solutionIfGiven(root, step);
  if (solution === undefined || text === solution) return false;
  const current = phrasesIn(text);
  const attempted = phrasesIn(attempt);
  const starter = phrasesIn(starterOf(solution, step.number));

  function shareKept(source: ReadonlySet<string>, other: ReadonlySet<string>): number {
    const unique = [...source].filter((phrase) => !other.has(phrase) && !starter.has(phrase));
    return unique.filter((phrase) => current.has(phrase)).length / Math.max(1, unique.length);
  }

  return [solution, ...earlierSolutionsOf(root, step)]
    .map(phrasesIn)
    .every((reference) => shareKept(attempted, reference) > shareKept(reference, attempted));
}

function phrasesIn(code: string): Set<string> {
  const words = withoutComments(code).match(/[\p{L}\p{N}_$]+/gu) ?? [];
  return new Set(words.map((_, index) => words.slice(index, index + PHRASE_WORDS).join(' ')));
}
