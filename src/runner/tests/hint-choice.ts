/** Chooses the gap to give hints for. Everything here is pure, so it also runs in a browser. */
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { TESTED_GAPS } from '../../course/content/tested-gaps.ts';
import { holds, isWaiting, type StepOutcome, type TestOutcome } from './outcome.ts';

/**
 * The written gap that most likely caused the first failure, or the next unwritten gap if nothing fails. `source` is
 * the learner's file. It is never compared with the solution, because correct code can look entirely different.
 */
export function gapToHint(outcome: StepOutcome, source: string): string | undefined {
  const open = outcome.gaps?.open.map(({ name }) => name) ?? [];
  const rules = TESTED_GAPS[outcome.step] ?? [];
  const gaps = outcome.gaps?.gaps ?? rules.flatMap(([, ...names]) => names);
  const written = gaps.filter((name) => !open.includes(name));
  if (open.length > 0 && (written.length === 0 || holds(outcome))) return open[0];

  const failures = outcome.tests.filter((test) => !test.passed && !isWaiting(outcome.gaps, test));
  const failure = failures.find((test) => !test.further) ?? failures[0];
  const place = outcome.trouble?.place ?? failure?.place;
  const thrower = written.find((name) => contains(outcome.step, source, name, place));
  if (thrower !== undefined) return thrower;

  const matching = failure ? rules.filter(([pattern]) => pattern.test(`${failure.title}\n${failure.message}`)) : [];
  const tested = matching.flatMap(([, ...names]) => names).find((name) => written.includes(name));
  return tested ?? (open.length > 0 ? written.at(-1) : undefined);
}

/** A step's gaps as the learner's file alone shows them, for use before the test run has finished. */
export function gapsOf(step: number, source: string): StepOutcome['gaps'] {
  const gaps = [...new Set((TESTED_GAPS[step] ?? []).flatMap(([, ...names]) => names))];
  const open = gaps.flatMap((name) => {
    const found = findFunction(source, name);
    const todo = /^\s*throw new Error\(['"](TODO step [^'"]*)/m.exec(found?.text ?? '')?.[1];
    return found && todo ? [{ name, line: found.line, todo, about: '' }] : [];
  });
  return { gaps, open: open.toSorted((a, b) => a.line - b.line) };
}

function contains(step: number, source: string, name: string, place: TestOutcome['place']): boolean {
  if (!place?.file.endsWith(fileOf(ALL_STEPS[step - 1]!))) return false;
  const found = findFunction(source, name);
  return found !== undefined && place.line >= found.line && place.line < found.line + found.text.split('\n').length;
}

/** Finds a function or method by its name and indentation, so it works even if the gap markers were deleted. */
export function findFunction(source: string, name: string): { line: number; text: string } | undefined {
  const pattern = String.raw`^([ \t]*)(?:(?:export|private|function|const) )*${name}\b.*\{\r?\n[^]*?^\1\}`;
  const match = new RegExp(pattern, 'm').exec(source);
  return match ? { line: source.slice(0, match.index).split('\n').length, text: match[0] } : undefined;
}
