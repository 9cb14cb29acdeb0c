/** How watch mode and `step` present language mistakes and type errors. */
import { join } from 'node:path';
import { fileOf, type Step } from '../../course/content/steps.ts';
import { byRelevance, isInStep, placeOf, summarize, type Focus, type Problem } from '../../course/language/problem.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { withoutReason } from '../../runner/tests/explanation.ts';
import { gapToHint } from '../../runner/tests/hint-choice.ts';
import { isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import { line, type Line } from '../../terminal/line.ts';
import { printable } from '../../terminal/printable.ts';

/** One line per problem, most relevant first. */
export interface ProblemLines {
  /** This step's language mistakes, which go above the failure. */
  readonly advice: Line[];
  /** This step's type errors. */
  readonly errors: Line[];
  /** The problems of earlier steps. */
  readonly earlier: Line[];
  /** Whether the first of `errors` could be the cause of a failure. */
  readonly isErrorSuspect: boolean;
  /** Whether the first of `advice` takes the place of the failure's reason. */
  readonly replacesReason: boolean;
  /** What a passing step shows instead. Undefined if it has no problems of its own. */
  readonly summary: string | undefined;
}

export function problemLines(problems: readonly Problem[], focus: Focus): ProblemLines {
  // The test result already reports a syntax error.
  const sorted = byRelevance(problems, focus).filter(({ kind }) => kind !== 'syntax');
  const own = sorted.filter((problem) => isInStep(problem, focus));
  const errors = own.filter(({ kind }) => kind !== 'mistake');
  const render = (problem: Problem): Line => {
    const label = problem.kind === 'mistake' ? '' : 'types: ';
    return line(printable(`  ${label}${placeOf(problem, focus)}: ${problem.message}`), 'suspect');
  };
  return {
    advice: own.filter(({ kind }) => kind === 'mistake').map(render),
    errors: errors.map(render),
    earlier: sorted.slice(own.length).map(render),
    isErrorSuspect: errors[0]?.kind === 'type',
    replacesReason: own[0]?.replacesReason === true,
    summary: own.length === 0 ? undefined : summarize(own),
  };
}

/** A test's result, as it is shown below these problems. */
export function belowAdvice(test: TestOutcome, { replacesReason }: ProblemLines): TestOutcome {
  return replacesReason ? withoutReason(test) : test;
}

export function allLines({ advice, errors, earlier }: ProblemLines): Line[] {
  return [...advice, ...errors, ...earlier];
}

/** For commands that print a result once: what goes above it, the result to show, and what goes below. */
export function aroundResult(
  problems: readonly Problem[],
  step: Step,
  outcome: StepOutcome,
): { above: Line[]; shown: StepOutcome; below: Line[] } {
  if (outcome.trouble?.isPasted) return { above: [], shown: outcome, below: [] };
  const file = `steps/${fileOf(step)}`;
  const source = problems.length === 0 ? '' : (readIfThere(join(ROOT, file)) ?? '');
  const lines = problemLines(problems, { file, source, gap: gapToHint(outcome, source) });
  const { advice, errors, earlier, summary } = lines;
  const shown = { ...outcome, tests: outcome.tests.map((test) => belowAdvice(test, lines)) };
  if (!isDone(outcome)) return { above: advice, shown, below: [...errors, ...earlier] };
  return {
    above: [],
    shown: outcome,
    below: summary === undefined ? [] : [line(`  ${summary} (t in watch mode to read)`, 'dim')],
  };
}
