import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { STEPS } from '../../../../src/course/content/steps.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../../src/course/content/variants.ts';
import { currentStarter, knownSolutions } from '../../../../src/course/source/edition.ts';
import { isCopyOf } from '../../../../src/course/source/starter-origin.ts';
import { normalised } from '../../../../src/grade/scoring/same-files.ts';
import { ROOT } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test.each(STEPS)("each style of step $number fills only the gaps, and counts as the learner's own work", (step) => {
  for (const style of SOLUTION_STYLES) {
    const source = styledSolution(ROOT, step, style)!;
    expect(starterOf(source, step.number)).toBe(currentStarter(ROOT, step));
    expect(isCopyOf(normalised(source), knownSolutions(ROOT, step).map(normalised))).toBe(false);
  }
});

test('the plain solution is withheld with the reference', () => {
  const root = temporaryFolder();
  cpSync(join(ROOT, 'test/alternatives'), join(root, 'test/alternatives'), { recursive: true });
  expect(styledSolution(root, STEPS[0]!, 'plain')).toBeUndefined();
});
