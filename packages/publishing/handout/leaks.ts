/** Searches an instructor's own text for unreleased solutions and hints. It does not recognize rewritten code. */
import { gapsIn } from '../../../src/course/content/gaps.ts';
import { withheldHeadings } from '../../../src/course/content/hints.ts';
import { solutionIfGiven } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { isReleased, withheldSteps, type Released } from '../../../src/course/content/released-steps.ts';
import { labelOf, type Step } from '../../../src/course/content/step.ts';
import { knownStarters } from '../../../src/course/source/edition.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../src/course/content/variants.ts';
import type { Limits } from './limits.ts';

/** Shorter lines, and single matches, occur in unrelated code by chance. */
const MIN_LINE_LENGTH = 20;
const MIN_MATCHES = 2;

/** Returns the label of the first step whose solution a text contains. */
export type LeakFinder = (text: string) => string | undefined;

export function leakFinder(root: string, released: Released): LeakFinder {
  function solutionsOf(step: Step): string[] {
    const styled = SOLUTION_STYLES.map((style) => styledSolution(root, step, style));
    return [solutionIfGiven(root, step), ...styled].filter((source) => source !== undefined);
  }
  const starters = ALL_STEPS.map((step) => knownStarters(root, step)[0] ?? '');
  const handedOut = [...starters, ...ALL_STEPS.filter((step) => isReleased(released, step)).flatMap(solutionsOf)]
    .map(compact)
    .join('\n');
  const gaps = withheldSteps(released).flatMap((step) =>
    solutionsOf(step)
      .flatMap(gapsIn)
      .map((gap) => {
        const code = gap.lines.filter((line) => !line.trim().startsWith('//')).map(compact);
        const lines = code.filter((line) => line.length >= MIN_LINE_LENGTH && !handedOut.includes(line));
        return { label: labelOf(step.number), lines: [...new Set(lines)] };
      }),
  );
  return (text) => {
    const content = compact(text);
    return gaps.find(({ lines }) => {
      const matches = lines.filter((line) => content.includes(line)).length;
      return matches >= Math.max(MIN_MATCHES, lines.length / 2);
    })?.label;
  };
}

/** Finds the hints that the course withholds by their headings, because a lesson may repeat a hint's text. */
export function hintFinder(root: string, { released, hints }: Pick<Limits, 'released' | 'hints'>): LeakFinder {
  if (hints === 'all') return () => undefined;
  const steps = withheldSteps(released).map((step) => ({
    label: labelOf(step.number),
    headings: withheldHeadings(root, step, hints).map(compact),
  }));
  const handedOut = ALL_STEPS.filter((step) => isReleased(released, step)).flatMap((step) =>
    withheldHeadings(root, step, 'none'),
  );
  const known = compact(handedOut.join('\n'));
  return (text) => {
    const content = compact(text);
    return steps.find(({ headings }) => headings.some((each) => content.includes(each) && !known.includes(each)))
      ?.label;
  };
}

/** Ignores what changes when code is reformatted, or embedded in a string. */
function compact(code: string): string {
  return code.replace(/[\s\\'"`]/g, '');
}
