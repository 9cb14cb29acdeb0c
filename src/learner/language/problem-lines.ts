/** How watch mode and `step` present language mistakes and type errors. */
import { join } from 'node:path';
import { fileOf, type Step } from '../../course/content/step.ts';
import {
  byRelevance,
  findLanguageCause,
  isAtCrash,
  isDistraction,
  isInStep,
  isPartOf,
  placeOf,
  summarize,
  type Focus,
  type Problem,
  type Symptom,
} from '../../course/language/problem.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { withoutReason } from '../../runner/tests/explanation.ts';
import { gapToHint } from '../../runner/tests/hint-choice.ts';
import { firstFailure, isDone, type StepOutcome, type TestOutcome } from '../../runner/tests/outcome.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { printable } from '../../platform/text/printable.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';

/** One line per problem, most relevant first. */
export interface ProblemLines {
  /** The likely cause of the failure, which goes above it. */
  readonly cause: Problem | undefined;
  readonly advice: Line[];
  /** This step's other language mistakes and type errors. */
  readonly errors: Line[];
  /** Missing annotations outside the current gap, which only the list of tests shows. */
  readonly harmless: Line[];
  /** The problems of earlier steps that are on the line that threw. */
  readonly earlier: Line[];
  /** Whether the first of `errors` could be the cause of a failure. */
  readonly isErrorSuspect: boolean;
  /** What a passing step shows instead. Undefined if it has no problems of its own. */
  readonly summary: string | undefined;
}

export function problemLines(problems: readonly Problem[], focus: Focus, symptom?: Symptom): ProblemLines {
  // The test result already reports a syntax error.
  const sorted = byRelevance(problems, focus).filter(({ kind }) => kind !== 'syntax');
  const own = sorted.filter((problem) => isInStep(problem, focus));
  const cause = findLanguageCause(own, focus, symptom);
  const others = own.filter((problem) => !isPartOf(problem, cause));
  const render = (problem: Problem): Line => {
    const label = problem.kind === 'mistake' ? '' : 'types: ';
    return line(printable(`  ${label}${placeOf(problem, focus)}: ${problem.message}`), 'suspect');
  };
  return {
    cause,
    advice: cause === undefined ? [] : [render(cause)],
    errors: others.filter((problem) => !isDistraction(problem, focus)).map(render),
    harmless: others.filter((problem) => isDistraction(problem, focus)).map(render),
    earlier: sorted.filter((problem) => !own.includes(problem) && isAtCrash(problem, symptom)).map(render),
    isErrorSuspect: cause === undefined && others[0]?.kind === 'type',
    summary: own.length === 0 ? undefined : summarize(own),
  };
}

/** A test's result, as it is shown below these problems. The cause replaces its reason, and the line that threw. */
export function belowAdvice(test: TestOutcome, { cause }: ProblemLines): TestOutcome {
  if (cause?.replacesReason !== true) return test;
  // If a wrong argument made correct code throw, the call is the place to go to.
  const place = test.place?.through?.find(({ file, line }) => file === cause.file && line === cause.line);
  return { ...withoutReason(test), place };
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
  const lines = problemLines(problems, { file, source, gap: gapToHint(outcome, source) }, firstFailure(outcome));
  const { advice, errors, earlier, summary } = lines;
  const shown = { ...outcome, tests: outcome.tests.map((test) => belowAdvice(test, lines)) };
  if (!isDone(outcome)) return { above: advice, shown, below: [...errors, ...earlier] };
  return {
    above: [],
    shown: outcome,
    below:
      summary === undefined
        ? []
        : [line(`  ${summary}. For the details, ${inMenu(ENTRIES.tests)} in watch mode.`, 'dim')],
  };
}
