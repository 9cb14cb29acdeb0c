import { availableParallelism } from 'node:os';
import { runsTest } from '../../../src/course/content/declared-tests.ts';
import { hasSolutions } from '../../../src/course/content/material.ts';
import { COURSE_STEPS, dependenciesOf } from '../../../src/course/content/course-steps.ts';
import { fileOf, labelOf, type Step } from '../../../src/course/content/step.ts';
import { testSyntaxErrors } from '../../../src/course/content/test-syntax.ts';
import { describeEditedTests, editedTests } from '../../../src/course/source/edited-tests.ts';
import { knownStarters, readManifest } from '../../../src/course/source/edition.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { FURTHER } from '../../../src/runner/tests/outcome.ts';
import { describePoints, explainTests, listTests, POINTS_RULE } from '../report/explain-score.ts';
import { countedRun, isDoneHere, isLowerBound, POINTS, pointsOf, sum } from '../scoring/result.ts';
import type { StepResult, SubmissionResult } from '../scoring/result-format.ts';
import { addBaselines, judge, setUp } from '../scoring/judge.ts';
import { UnsupportedTestError } from '../sandbox/unsupported-test.ts';
import { inLanes } from '../scoring/lanes.ts';
import type { Store } from '../scoring/result-cache.ts';
import type { Submission } from '../submissions/take-in.ts';

/** Each sandbox takes up to 150 MB. */
const MAX_SANDBOXES = 3;

/** The grader needs either the solutions or a student edition's manifest. */
export function canPreviewScore(step?: Step): boolean {
  return hasSolutions(ROOT, step?.number) || readManifest(ROOT) !== undefined;
}

/** What the grader will say: a line per step with its points, then the total. `showTests` lists every test. */
export async function previewScore(
  submission: Submission,
  store: Store,
  showTests = false,
  due?: readonly Step[],
): Promise<string[]> {
  const isTried = (step: Step): boolean => isBegun(submission, step) && canPreviewScore(step);
  const previewed = due ?? COURSE_STEPS.filter((step) => step.optional !== true || isTried(step));
  const unrunnable = new Map<Step, string>();
  const { steps, note } = await gradeRunnable(submission, previewed, store, unrunnable);
  // A step that is not due may still be the reason why one that is due fails.
  const earlier = [...new Set(previewed.flatMap(dependenciesOf))].filter(
    (step) => !previewed.includes(step) && !hasSolutions(ROOT, step.number),
  );
  const results = [...steps];
  if (earlier.length > 0) results.push(...(await gradeRunnable(submission, earlier, store, unrunnable)).steps);

  const lines: string[] = [];
  const points: number[] = [];
  let isPartial = false;
  for (const step of previewed) {
    const result = steps.find((each) => each.step === step.number);
    const reason = result === undefined ? unrunnable.get(step) : whyUnscored(step, result);
    if (result === undefined || reason !== undefined) {
      lines.push(`${labelOf(step.number)}  ${step.title.padEnd(18)}  cannot be scored here: ${reason}`);
      continue;
    }
    const blocker = blockerOf(step, results);
    const score = blocker === undefined ? pointsOf(result) : null;
    const status =
      blocker === undefined ? statusOf(result) : `cannot be scored here until step ${labelOf(blocker.number)} passes`;
    const earned = score === null ? `? of ${POINTS} points` : describePoints(countedRun(result));
    const shown = result.state === 'graded' ? ` (${earned})` : '';
    lines.push(`${labelOf(step.number)}  ${step.title.padEnd(18)}  ${status}${shown}`);
    if (showTests && result.state === 'graded')
      lines.push(...listTests(countedRun(result)).map((test) => `      ${test}`));
    points.push(pointsOf(result) ?? 0);
    isPartial ||= result.state === 'graded' && score !== null && score < POINTS;
  }

  const isBlocked = previewed.some((step) => blockerOf(step, results) !== undefined);
  const mayBeMore =
    isBlocked || steps.some(({ inDoubt }) => inDoubt) || points.length < previewed.length || isLowerBound({ steps });
  const total = `${mayBeMore ? 'at least ' : ''}${sum(points)} of ${POINTS * previewed.length} points`;
  lines.push('', `Total: ${total}. Your instructor decides which steps count.`);
  lines.push(...previewed.flatMap((step) => describeEditedTests(step, editedTests(ROOT, step)) ?? []));
  if (isBlocked)
    lines.push('Your instructor also tests each step on the reference solutions, so a correct step earns full points.');
  if (isPartial) lines.push(POINTS_RULE);
  if (isPartial && !showTests) lines.push('To see which tests count, add --tests.');
  if (note !== undefined) lines.push('', `Your instructor will see this note: ${note}.`);
  return lines;
}

function isBegun({ files, unread, others = [] }: Submission, step: Step): boolean {
  if (others.some(({ file }) => file === fileOf(step))) return true;
  const source = files.get(fileOf(step));
  return source === undefined ? unread?.has(fileOf(step)) === true : !knownStarters(ROOT, step).includes(source);
}

/** What is wrong with the step's tests, if that keeps them from judging the code. */
function whyUnscored(step: Step, result: StepResult): string | undefined {
  const { tests, trouble, skippedExtras = [] } = countedRun(result);
  const edited = editedTests(ROOT, step);
  const isRequired = (name: string): boolean =>
    !name.startsWith(FURTHER) && edited.some(({ original = '' }) => runsTest(original, name));
  if (tests.some(({ skipped }) => skipped) || skippedExtras.some(isRequired)) return 'some of its tests are skipped';
  // An error in the learner's code has a place.
  if (edited.length === 0 || trouble === undefined || trouble.place !== undefined) return undefined;
  return `${trouble.message.split('\n')[0]}. To see where: node rumor step ${step.number}`;
}

/** Leaves out the steps whose tests the grader cannot run, and adds them to `unrunnable` with the reason. */
async function gradeRunnable(
  submission: Submission,
  steps: readonly Step[],
  store: Store,
  unrunnable: Map<Step, string>,
): Promise<SubmissionResult> {
  for (const step of steps) {
    const [error] = testSyntaxErrors(ROOT, step);
    if (error !== undefined) unrunnable.set(step, `${error.where}: ${error.problem}`);
  }
  try {
    const runnable = steps.filter((step) => !unrunnable.has(step));
    return await gradeSteps(submission, runnable, store);
  } catch (error) {
    if (!(error instanceof UnsupportedTestError)) throw error;
    return gradeRunnable(submission, steps, store, unrunnable.set(error.step, error.message));
  }
}

async function gradeSteps(submission: Submission, steps: readonly Step[], store: Store): Promise<SubmissionResult> {
  const bench = { ...(await setUp(steps, store)), keepsRuns: true };
  const isStarter = (step: Step): boolean => submission.files.has(fileOf(step)) && !isBegun(submission, step);
  const length = Math.min(MAX_SANDBOXES, availableParallelism());
  // Each sandbox runs some of the steps. Judging all of them together then finds those runs.
  const groups = Array.from({ length }, (_, group) => steps.filter((_step, index) => index % length === group));
  await inLanes(length, groups, async (group) => {
    await addBaselines(
      bench,
      group.filter((step) => !isStarter(step)),
    );
    await judge({ ...bench, steps: group }, submission);
  });
  return judge(bench, submission);
}

/** An unfinished earlier step that no released solution can replace. Failures in `step` may come from it. */
function blockerOf(step: Step, results: readonly StepResult[]): Step | undefined {
  const resultOf = ({ number }: Step): StepResult | undefined => results.find((result) => result.step === number);
  const isOpen = (result: StepResult | undefined): boolean => result === undefined || !isDoneHere(countedRun(result));
  if (resultOf(step)?.state !== 'graded' || !isOpen(resultOf(step))) return undefined;
  return dependenciesOf(step).find((earlier) => !hasSolutions(ROOT, earlier.number) && isOpen(resultOf(earlier)));
}

function statusOf(result: StepResult): string {
  const { state, own, reference } = result;
  if (state === 'graded' && !isDoneHere(own) && isDoneHere(reference)) {
    return 'done, using the reference solutions for earlier steps';
  }
  switch (state) {
    case 'missing':
      return 'missing';
    case 'unread':
      return 'cannot be read';
    case 'untouched':
      return 'not started';
    case 'caught-up':
      return 'caught up: the reference solution earns no points';
    case 'refused':
    case 'graded': {
      const run = countedRun(result);
      const reason = run.refusal ?? run.trouble?.message;
      const gaps = run.gaps === undefined ? '' : `${explainTests(run)}; the file `;
      if (reason !== undefined) return `${gaps}does not run: ${reason.split('\n')[0]}`;
      return isDoneHere(run) ? 'done' : explainTests(run);
    }
  }
}
