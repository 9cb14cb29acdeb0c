import { isDone, required } from '../../../src/runner/tests/outcome.ts';
import type { Rubric } from '../../../src/course/content/step.ts';
import { covers } from './rubric.ts';
import type { Marked, Note, RunResult, Share, StepResult, SubmissionResult, TestResult } from './result-format.ts';

/** The two fields of a result that hold its notes. */
export function noteFields(notes: readonly Note[]): Pick<SubmissionResult, 'note' | 'notes'> {
  return notes.length === 0 ? { note: undefined } : { note: notes.map(({ text }) => text).join('; '), notes };
}

/** What a step is worth. */
export const POINTS = 10;

/** Scores a run against its step's rubric. A rejected run earns nothing. */
export function mark(run: RunResult, { scored, baseline = [] }: Rubric): Marked {
  function withRole(test: TestResult): TestResult {
    if (test.further || scored.some((criterion) => covers(criterion, test.title))) return test;
    if (baseline.some((criterion) => covers(criterion, test.title))) return { ...test, baseline: true };
    return { ...test, unscored: true };
  }
  function isMet(criterion: string): boolean {
    const tests = required(run).filter(({ title }) => covers(criterion, title));
    return tests.length > 0 && tests.every(({ passed }) => passed);
  }
  const criteria = [...scored, ...baseline];
  const met = criteria.filter(isMet).length;
  const earned = run.refusal === undefined ? Math.max(0, met - baseline.length) : 0;
  return {
    ...run,
    tests: run.tests.map(withRole),
    points: shareOfPoints(earned, scored.length),
    criteria: { passed: met, of: criteria.length, baseline: baseline.length },
    required: share(required(run)),
    further: share(run.tests.filter(({ further }) => further)),
  };
}

/** Rounded down to one decimal. */
export function shareOfPoints(earned: number, of: number): number {
  return earned === 0 ? 0 : Math.floor((10 * POINTS * earned) / of) / 10;
}

function share(tests: readonly TestResult[]): Share {
  return { passed: tests.filter(({ passed }) => passed).length, of: tests.length };
}

/** What a step is worth, or null where nobody can tell. */
export function pointsOf(step: StepResult): number | null {
  return step.state === 'unread' || step.inDoubt ? null : countedRun(step).points;
}

/** The run that determines a step's score, in every report format. */
export function countedRun({ own, reference, lacksEarlier }: StepResult): Marked {
  if (lacksEarlier && reference.points === own.points) return reference;
  return reference.points > own.points ? reference : own;
}

/** Is the step done, as the loop would say, and can that be said? */
export function isDoneHere(run: RunResult): boolean {
  return run.refusal === undefined && isDone(run);
}

export function sum(points: readonly number[]): number {
  return Math.round(10 * points.reduce((a, b) => a + b, 0)) / 10;
}

/** Whether the total is only "at least" that many points. */
export function isLowerBound({ steps }: Pick<SubmissionResult, 'steps'>): boolean {
  return steps.some((step) => countedRun(step).atLeast);
}
