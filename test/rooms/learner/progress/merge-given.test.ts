import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/gaps.ts';
import { earlierSolutionsOf, solutionOf } from '../../../../src/course/material.ts';
import { STEPS } from '../../../../src/course/steps.ts';
import { mergeGiven } from '../../../../src/learner/progress/merge-given.ts';
import { ROOT } from '../../support/cli.ts';

const versions = STEPS.map((step) => {
  const old = earlierSolutionsOf(ROOT, step).at(-1)!;
  const [before, now] = [old, solutionOf(ROOT, step)].map((solution) => starterOf(solution, step.number));
  return { number: step.number, old, before: before!, now: now! };
});

test.each(versions)('step $number still parses, and keeps a note on any line with a brace', ({ old, before, now }) => {
  const lines = old.split('\n');
  const broken = lines.filter((line, i) => {
    if (!/[{}]$/.test(line)) return false;
    const { text } = mergeGiven(lines.with(i, `${line} // my note`).join('\n'), before, now);
    return !text.includes('my note') || parseSync('step.ts', text).errors.length > 0;
  });
  expect(broken).toEqual([]);
});

test('a gap without its end mark is not said to be gone', () => {
  const { old, before, now } = versions[1]!;
  expect(mergeGiven(old.replace(/.*your code ends.*\n/g, ''), before, now).left.filter(({ task }) => task)).toEqual([]);
});
