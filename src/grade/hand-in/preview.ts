import { ALL_STEPS, fileOf, type Step } from '../../course/content/steps.ts';
import type { Submission } from '../submissions/take-in.ts';
import { judge, setUp } from '../scoring/judge.ts';
import { isDoneHere, type StepResult } from '../result.ts';
import type { Store } from '../scoring/result-cache.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';

/** What the grader will say of each step, in a line: `03  Merge               5 of 9 tests pass`. */
export async function rehearse(submission: Submission, store: Store): Promise<string[]> {
  const isSubmitted = (step: Step): boolean => submission.files.has(fileOf(step)) && hasSolutions(ROOT, step.number);
  const previewed = ALL_STEPS.filter((step) => step.optional !== true || isSubmitted(step));
  const bench = await setUp(previewed, store);
  // Only what is in the archive counts.
  const { steps, note } = await judge(bench, { ...submission, others: [], note: undefined });
  const rows = steps.map((result, i) => rowOf(previewed[i]!, result));
  return note === undefined ? rows : [...rows, '', `Your instructor will see this note: ${note}.`];
}

function rowOf(step: Step, result: StepResult): string {
  return `${String(step.number).padStart(2, '0')}  ${step.title.padEnd(18)}  ${farOf(result)}`;
}

function farOf({ state, own, reference }: StepResult): string {
  if (state === 'graded' && !isDoneHere(own) && isDoneHere(reference))
    return 'done, using the reference solutions for earlier steps';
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
      const why = own.refusal ?? own.trouble?.message;
      if (why !== undefined) return `does not run: ${why.split('\n')[0]}`;
      return isDoneHere(own) ? 'done' : `${own.required.passed} of ${own.required.of} tests pass`;
    }
  }
}
