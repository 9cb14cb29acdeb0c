import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../../src/course/content/variants.ts';
import { currentStarter, knownSolutions } from '../../../../src/course/source/edition.ts';
import { isCopyOf } from '../../../../src/course/source/starter-origin.ts';
import { normalised } from '../../scoring/same-files.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';

test.each(STEPS)("each style of step $number fills only the gaps, and counts as the learner's own work", (step) => {
  for (const style of SOLUTION_STYLES) {
    const source = styledSolution(ROOT, step, style)!;
    expect(starterOf(source, step.number)).toBe(currentStarter(ROOT, step));
    expect(isCopyOf(normalised(source), knownSolutions(ROOT, step).map(normalised))).toBe(false);
  }
});
