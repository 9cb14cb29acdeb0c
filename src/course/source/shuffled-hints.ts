import { SeededRandom } from '../../host/node/random.ts';
import { gapsIn } from '../content/gaps.ts';
import type { Hint } from '../content/hints.ts';
import { withoutComments } from '../content/without-comments.ts';
import { gapNames } from '../content/gap-functions.ts';

/**
 * The hints for `gap`, followed by its shuffled lines. With `includeOthers`, the remaining hints come after those,
 * in case the fault is in another gap. With `levels`, the hints for earlier levels, which pass, are skipped.
 */
export function orderHints(
  hints: readonly Hint[],
  shuffled: Readonly<Record<string, readonly string[]>>,
  gap: string | undefined,
  includeOthers: boolean,
  levels = false,
): Hint[] {
  const own = hints.filter(({ title }) => title.startsWith(`${gap}: `));
  const lines = lastHint(gap !== undefined && gap in shuffled ? gap : Object.keys(shuffled).at(-1), shuffled);
  if (own.length === 0) return [...hints, ...lines];
  if (levels) return hints.slice(hints.indexOf(own[0]!));
  return [...own, ...lines, ...hints.filter((hint) => includeOthers && !own.includes(hint))];
}

const GAP_PREFIX = /^(\w+): /;

/**
 * A file that was written from scratch has neither the markers nor all the functions that the hints are named after.
 * It gets only the hints that name no code, which are the questions.
 */
export function hintsForFile(hints: readonly Hint[], source: string): readonly Hint[] {
  const gaps = hints.flatMap(({ title }) => GAP_PREFIX.exec(title)?.[1] ?? []);
  const code = withoutComments(source);
  const isDeclared = (name: string): boolean => new RegExp(String.raw`\b${name}\s*[(:=]`).test(code);
  if (gapsIn(source).length > 0 || gaps.every(isDeclared)) return hints;
  const questions = hints.filter(({ text }) => !text.includes('`'));
  // Some steps have only procedures, and those are better than no hint.
  if (questions.length === 0) return hints;
  return questions.map(({ title, text }) => ({ title: title.replace(GAP_PREFIX, ''), text }));
}

/** A whole protocol in random order would help no one. */
const MAX_SHUFFLED_LINES = 40;

/** A gap's last hint: its solution lines, shuffled. Ordering them still teaches the logic. */
export function lastHint(gap: string | undefined, shuffled: Readonly<Record<string, readonly string[]>>): Hint[] {
  const lines = gap === undefined ? [] : (shuffled[gap] ?? []);
  if (lines.length < 2 || lines.length > MAX_SHUFFLED_LINES) return [];
  const text = ['```', ...lines, '```', '', 'Closing brackets are omitted.'].join('\n');
  return [{ title: `The lines of ${gap}, shuffled`, text }];
}

/** The lines of each gap of a solution, by the name of its function, out of order. */
export function shuffledGaps(solution: string): Readonly<Record<string, readonly string[]>> {
  const names = gapNames(solution);
  return Object.fromEntries(gapsIn(solution).map((gap, i) => [names[i], shuffled(gap.lines)]));
}

function shuffled(code: readonly string[]): string[] {
  const lines = code.map((text) => text.trim()).filter((text) => /\w/.test(text) && !text.startsWith('//'));
  const random = new SeededRandom(lines.length);
  for (let last = lines.length - 1; last > 0; last--) {
    const other = random.int(last + 1);
    [lines[last], lines[other]] = [lines[other]!, lines[last]!];
  }
  return lines;
}
