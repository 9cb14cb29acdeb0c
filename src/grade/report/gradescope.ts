import { UsageError } from '../../terminal/usage.ts';
import { countedRun, POINTS, pointsOf, sum, type StepResult } from '../result.ts';
import { BASELINE_RULE, explainScore, listTests } from './explain-score.ts';
import { notesOf, type Report } from './report.ts';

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
    output: feedbackFor(step),
    output_format: 'text',
  }));
  const report = {
    score: sum(tests.map(({ score }) => score)),
    execution_time: Math.ceil(result.seconds),
    output: [result.problem ?? [], notesOf(result), BASELINE_RULE].flat().join('\n'),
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

function feedbackFor(step: StepResult): string {
  const { tests, refusal, trouble } = countedRun(step);
  const failure = tests.find(({ passed, further }) => !passed && !further);
  const summary = pointsOf(step) === null ? 'This step needs manual grading.' : `${explainScore(step)}.`;
  const reason =
    refusal ?? trouble?.message ?? (failure && `First failure: ${failure.title}\n${failure.message ?? ''}`);
  const list = step.state === 'graded' ? ['', ...listTests(countedRun(step))] : [];
  return [summary, reason ?? [], list].flat().join('\n');
}
