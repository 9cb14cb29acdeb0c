import { UsageError } from '../../../src/platform/refusal.ts';
import { countedRun, POINTS, pointsOf, sum } from '../scoring/result.ts';
import type { StepResult, SubmissionResult } from '../scoring/result-format.ts';
import { isPartial, listTests, POINTS_RULE } from './explain-score.ts';
import { notesOn, stepFeedback } from './feedback.ts';
import type { Report } from './report.ts';

/** Gradescope's `results.json` for one submission, with one test per step. Output is shown as plain text. */
export function renderGradescope({ results, steps }: Report): string {
  const [result] = results;
  if (result === undefined || results.length > 1) {
    throw new UsageError(`--gradescope needs exactly one submission, but found ${results.length}`);
  }
  const tests = result.steps.map((step, i) => ({
    number: String(step.step),
    name: steps[i]!.title,
    score: pointsOf(step) ?? 0,
    max_score: POINTS,
    output: feedbackFor(result, step),
    output_format: 'text',
  }));
  const report = {
    score: sum(tests.map(({ score }) => score)),
    execution_time: Math.ceil(result.seconds),
    output: [result.problem ?? [], notesOn(result), result.steps.some(isPartial) ? POINTS_RULE : []].flat().join('\n'),
    output_format: 'text',
    tests,
  };
  return `${JSON.stringify(report, null, 2)}\n`;
}

/** The results file for a run that graded nothing. */
export function renderGradescopeFailure(reason: string): string {
  const output = `This submission was not graded: ${reason}. Please tell your instructor.`;
  return `${JSON.stringify({ score: 0, output, output_format: 'text', tests: [] }, null, 2)}\n`;
}

function feedbackFor(result: SubmissionResult, step: StepResult): string {
  const summary = pointsOf(step) === null ? ['This step needs manual grading.'] : [];
  const list = step.state === 'graded' ? ['', ...listTests(countedRun(step))] : [];
  return [...summary, ...stepFeedback(result, step), ...list].join('\n');
}
