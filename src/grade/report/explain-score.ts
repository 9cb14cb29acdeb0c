/** How a step's tests become its points. */
import { countedRun, POINTS, type Marked, type StepResult, type TestResult } from '../result.ts';
import type { Report } from './report.ts';

export const BASELINE_RULE =
  'Baseline tests also pass for code that does nothing, so points start once you pass more tests than that.';

/** For students, who need the reason but not the arithmetic. */
export const POINTS_RULE = 'Some tests pass even for code that does nothing, so not every passing test earns points.';

/** For example, `11 of 15 tests pass with merge unwritten`. */
export function explainTests(run: Marked): string {
  return `${run.required.passed} of ${run.required.of} tests pass${mentionUnwritten(run)}`;
}

/** Continues a count of tests. It is empty if every gap is written. */
export function mentionUnwritten({ unwritten }: Marked): string {
  return unwritten === undefined ? '' : ` with ${new Intl.ListFormat('en').format(unwritten)} unwritten`;
}

/** For the instructor's reports: `9 of 15 tests pass; beyond the baseline of 5, that is 4 of 10: 4 of 10 points`. */
export function explainScore(step: StepResult): string {
  const run = countedRun(step);
  const { passed, of, baseline } = run.criteria ?? {
    ...run.required,
    baseline: run.tests.filter((test) => test.baseline).length,
  };
  let summary = explainTests(run);
  if (of !== run.required.of) summary += `, which meets ${passed} of ${of} criteria`;
  if (baseline > 0 && passed < of) {
    summary += `; beyond the baseline of ${baseline}, that is ${Math.max(0, passed - baseline)} of ${of - baseline}`;
  }
  return `${summary}: ${run.points} of ${POINTS} points`;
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
