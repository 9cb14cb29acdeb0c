/** How a step's tests become its points. */
import { countedRun, POINTS, shareOfPoints } from '../scoring/result.ts';
import type { GapResult, Marked, StepResult, TestResult } from '../scoring/result-format.ts';
import type { Report } from './report.ts';
import { listText } from '../../../src/platform/text/list.ts';

export const BASELINE_RULE =
  'Baseline tests also pass for code that does nothing, so passing them alone earns no points.';

/** For students, who need the reason but not the arithmetic. */
export const POINTS_RULE = 'Each correct gap earns points, and trying a gap never costs any.';

/** What to say about one gap and about several, in the order of the sentence. */
const GAP_PHRASES = {
  correct: ['is correct', 'are correct'],
  written: ['is written', 'are written'],
  failing: ['fails', 'fail'],
  blocked: ['has a leftover TODO', 'have leftover TODOs'],
  unwritten: ['is unwritten', 'are unwritten'],
} satisfies Record<GapResult['state'], [string, string]>;

/** For example, `isNewer is correct; merge is unwritten`. */
export function explainTests(run: Marked): string {
  const gaps = run.gaps ?? (run.unwritten ?? []).map((name): GapResult => ({ name, state: 'unwritten' }));
  const clauses = Object.entries(GAP_PHRASES).flatMap(([state, [one, several]]) => {
    const some = gaps.filter((gap) => gap.state === state);
    if (some.length === 0) return [];
    const advice = state === 'blocked' ? ` to delete on ${listText(some.map(({ line }) => `line ${line}`))}` : '';
    return `${listText(some.map(({ name }) => name))} ${some.length === 1 ? one : several}${advice}`;
  });
  if (hasTestCount(run)) clauses.push(`${run.required.passed} of ${run.required.of} tests pass`);
  return clauses.join('; ');
}

/** With a TODO or a run that did not finish, the grader's count is not the one that the learner sees. */
function hasTestCount({ gaps, unwritten, trouble }: Marked): boolean {
  if (unwritten !== undefined) return false;
  return gaps === undefined || (trouble === undefined && gaps.every(({ state }) => state !== 'blocked'));
}

/** For example, `at least 6 of 10 points`. */
export function describePoints({ points, atLeast }: Marked): string {
  return `${atLeast ? 'at least ' : ''}${points} of ${POINTS} points`;
}

/** For the instructor's reports: `9 of 15 tests pass; beyond the baseline of 5, that is 4 of 10: 4 of 10 points`. */
export function explainScore(step: StepResult): string {
  const run = countedRun(step);
  const { passed, of, baseline } = run.criteria;
  const earned = Math.max(0, passed - baseline);
  let summary = explainTests(run);
  if (run.gaps !== undefined && run.points !== shareOfPoints(earned, of - baseline)) {
    return `${summary}; scored by its gaps: ${describePoints(run)}`;
  }
  if (!hasTestCount(run)) summary += `; the file meets ${passed} of ${of} criteria`;
  else if (of !== run.required.of) summary += `, which meets ${passed} of ${of} criteria`;
  if (baseline > 0 && passed < of)
    summary += `; beyond the baseline of ${baseline}, that is ${earned} of ${of - baseline}`;
  return `${summary}: ${describePoints(run)}`;
}

function roleOf({ further, baseline, unscored }: TestResult): 'bonus' | 'unscored' | 'baseline' | 'counts' {
  if (further) return 'bonus';
  if (unscored) return 'unscored';
  return baseline ? 'baseline' : 'counts';
}

/** One line per test, with its result and whether it counts. */
export function listTests({ tests, skippedExtras = [] }: Marked): string[] {
  return [
    ...tests.map((test) => `${resultOf(test)}  ${roleOf(test).padEnd(8)}  ${test.title}`),
    ...skippedExtras.map((title) => `skip  unscored  ${title}`),
  ];
}

function resultOf({ passed, skipped }: TestResult): string {
  if (skipped) return 'skip';
  return passed ? 'pass' : 'FAIL';
}

/** The baseline tests of every step in a report, such as `01: never returns self`. */
export function baselineTests({ results }: Pick<Report, 'results'>): string[] {
  const titles = results
    .flatMap(({ steps }) => steps)
    .flatMap(({ folder, own }) =>
      own.tests.filter((test) => test.baseline).map(({ title }) => `${folder.slice(0, 2)}: ${title}`),
    );
  return [...new Set(titles)];
}

/** Explains the score of each attempted step that earned less than full credit. */
export function partialScores(steps: readonly StepResult[]): string[] {
  return steps.filter(isPartial).map((step) => `${step.folder.slice(0, 2)}: ${explainScore(step)}`);
}

export function isPartial(step: StepResult): boolean {
  return step.state === 'graded' && !step.inDoubt && countedRun(step).points < POINTS;
}
