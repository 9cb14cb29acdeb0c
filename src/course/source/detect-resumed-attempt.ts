/** An editor's undo, or Git, can bring back a learner's code after a catch-up without leaving a backup. */
import { earlierSolutionsOf, solutionIfGiven } from '../content/material.ts';
import type { Step } from '../content/step.ts';
import { resemblesAttempt } from './resembles-attempt.ts';

export function resumesAttempt(root: string, step: Step, text: string, attempt: string): boolean {
  const solution = solutionIfGiven(root, step);
  if (solution === undefined) return false;
  return resemblesAttempt(step.number, text, attempt, [solution, ...earlierSolutionsOf(root, step)]);
}
