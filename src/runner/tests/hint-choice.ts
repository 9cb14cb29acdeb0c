/** Chooses the gap to give hints for. Nothing here does I/O, so it also runs in a browser. */
import { findFunction } from '../../course/content/gap-functions.ts';
import { stepAt } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import { parsePartialStep } from '../../course/source/partial-step.ts';
import { firstFailure, holds, isWaiting, type StepOutcome, type TestOutcome } from './outcome.ts';

/** Runs a step's tests, up to the first failure, with `source` as its file. */
export type TryCode = (source: string) => Promise<StepOutcome | undefined>;

/**
 * The written gap that most likely caused the first failure, judging by the line that threw and the gaps that the test
 * declares. If nothing fails, it is the next unwritten gap. `source` is the learner's file.
 */
export function gapToHint(outcome: StepOutcome, source: string): string | undefined {
  const failure = failureToHint(outcome);
  const open = outcome.gaps?.open.map(({ name }) => name) ?? [];
  const written = writtenGaps(outcome, source);
  // Without the solution, tests that need an open gap fail, although nothing written is wrong.
  const isOnlyWaiting = failure === undefined && outcome.trouble === undefined && outcome.tests.length > 0;
  if (open.length > 0 && (written.length === 0 || holds(outcome) || isOnlyWaiting)) return open[0];

  const declared = (failure?.exercises ?? []).filter((name) => !open.includes(name));
  const place = outcome.trouble?.place ?? failure?.place;
  // With a single gap, the line that threw says less than the test does.
  const suspects = written.length === 1 ? [] : [...written, ...declared];
  const thrower = suspects.find((name) => contains(outcome.step, source, name, place));
  const caller = suspects.find((name) => contains(outcome.step, source, name, place?.caller));
  return thrower ?? caller ?? declared[0] ?? (open.length > 0 ? written.at(-1) : undefined);
}

/**
 * Finds the faulty gap by experiment: it swaps in the reference version of one function at a time, until the failing
 * test passes. Falls back to `gapToHint`, for example when two gaps are wrong in the same test.
 *
 * @param source the code that was tested, including any stand-ins for unwritten gaps
 */
export async function locateFault(
  outcome: StepOutcome,
  source: string,
  solution: string,
  tryCode: TryCode,
): Promise<string | undefined> {
  const guess = gapToHint(outcome, source);
  const failure = failureToHint(outcome);
  const open = outcome.gaps?.open.map(({ name }) => name) ?? [];
  const written = (gapsOf(solution)?.gaps ?? []).filter((name) => !open.includes(name));
  if (failure === undefined || outcome.trouble !== undefined || written.length < 2) return guess;

  const likeliestFirst = new Set([guess, ...(failure.exercises ?? []), ...written]);
  for (const name of likeliestFirst) {
    if (name === undefined || !written.includes(name)) continue;
    const mine = findFunction(source, name)?.text;
    const reference = findFunction(solution, name)?.text;
    if (mine === undefined || reference === undefined || isSameCode(mine, reference)) continue;
    const result = await tryCode(source.replace(mine, () => reference));
    if (result === undefined) return guess;
    if (result.tests.some(({ title, passed }) => passed && title === failure.title)) return name;
  }
  return guess;
}

/** The failure that hints are about: the one on the screen, or else the first of a bonus task. */
export function failureToHint(outcome: StepOutcome): TestOutcome | undefined {
  const { tests, gaps } = outcome;
  const shown = firstFailure(outcome);
  if (shown !== undefined && !shown.skipped) return shown;
  const failures = tests.filter((test) => !test.passed && !test.skipped && !isWaiting(gaps, test));
  return failures.find((test) => !test.further) ?? failures[0];
}

/** A step's gaps as the file's own markers show them. */
export function gapsOf(source: string): StepOutcome['gaps'] {
  return parsePartialStep(source, source);
}

function writtenGaps(outcome: StepOutcome, source: string): string[] {
  const { gaps = [], open = [] } = outcome.gaps ?? gapsOf(source) ?? {};
  return gaps.filter((name) => open.every((gap) => gap.name !== name));
}

function isSameCode(one: string, other: string): boolean {
  const bare = (code: string): string => code.replace(/^\s*\/\/.*|\s/gm, '');
  return bare(one) === bare(other);
}

function contains(step: number, source: string, name: string, place: TestOutcome['place']): boolean {
  if (!place?.file.endsWith(fileOf(stepAt(step)))) return false;
  const found = findFunction(source, name);
  return found !== undefined && place.line >= found.line && place.line < found.line + found.text.split('\n').length;
}
