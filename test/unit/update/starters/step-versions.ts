import { starterOf } from '../../../../src/course/content/gaps.ts';
import { earlierSolutionsOf, solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../support/cli.ts';

/** For each step: an earlier solution (`old`), its starter (`before`), and the current starter (`now`). */
export const versions = STEPS.map((step) => {
  const old = earlierSolutionsOf(ROOT, step).at(-1)!;
  const [before, now] = [old, solutionOf(ROOT, step)].map((solution) => starterOf(solution, step.number));
  return { number: step.number, old, before: before!, now: now! };
});
