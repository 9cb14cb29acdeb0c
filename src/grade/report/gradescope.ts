import { UsageError } from '../../terminal/usage.ts';
import { countedRun, POINTS, pointsOf, sum, type StepResult } from '../result.ts';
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
    output: [result.problem ?? [], notesOf(result)].flat().join('\n'),
    output_format: 'text',
    tests,
  };
  return `${JSON.stringify(report, null, 2)}\n`;
}

function feedbackFor(step: StepResult): string {
  const { tests, required, refusal, trouble } = countedRun(step);
  const failure = tests.find(({ passed, further }) => !passed && !further);
  const summary =
    pointsOf(step) === null ? 'This step needs manual grading.' : `${required.passed} of ${required.of} tests pass.`;
  const reason =
    refusal ?? trouble?.message ?? (failure && `First failure: ${failure.title}\n${failure.message ?? ''}`);
  return reason === undefined ? summary : `${summary}\n${reason}`;
}
