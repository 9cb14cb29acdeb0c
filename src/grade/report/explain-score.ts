/** How a step's tests become its points, in the same words for the learner's preview and every report. */
import { countedRun, POINTS, type Marked, type StepResult, type TestResult } from '../result.ts';
import type { Report } from './report.ts';

export const BASELINE_RULE =
  'Baseline tests also pass for code that does nothing, so points start once you pass more tests than that.';

/** For example, `9 of 15 tests pass; beyond the baseline of 5, that is 4 of 10`. */
export function explainTests({ required, tests, criteria }: Marked): string {
  const { passed, of, baseline } = criteria ?? { ...required, baseline: tests.filter((test) => test.baseline).length };
  let summary = `${required.passed} of ${required.of} tests pass`;
  if (of !== required.of) summary += `, which meets ${passed} of ${of} criteria`;
  if (baseline === 0 || passed === of) return summary;
  const earned = Math.max(0, passed - baseline);
  return `${summary}; beyond the baseline of ${baseline}, that is ${earned} of ${of - baseline}`;
}

export function explainScore(step: StepResult): string {
  const run = countedRun(step);
  return `${explainTests(run)}: ${run.points} of ${POINTS} points`;
}

function roleOf({ further, baseline, unscored }: TestResult): 'bonus' | 'unscored' | 'baseline' | 'counts' {
  if (further) return 'bonus';
  if (unscored) return 'unscored';
  return baseline ? 'baseline' : 'counts';
}

/** One line per test, with its result and whether it counts. */
export function listTests({ tests }: Marked): string[] {
  return tests.map((test) => `${test.passed ? 'pass' : 'FAIL'}  ${roleOf(test).padEnd(8)}  ${test.title}`);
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
