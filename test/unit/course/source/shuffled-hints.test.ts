import { expect, test } from 'vitest';
import { withoutMarks } from '../../../../src/course/content/gaps.ts';
import { hintsOf } from '../../../../src/course/content/hints.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { hintsForFile, orderHints, shuffledGaps } from '../../../../src/course/source/shuffled-hints.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

test.each(STEPS.slice(4, 8))('$folder: each gap has a question, then its procedure', (step) => {
  const shuffled = shuffledGaps(solutionOf(ROOT, step));
  for (const gap of Object.keys(shuffled)) {
    const [question, procedure] = orderHints(hintsOf(ROOT, step), shuffled, gap, false);
    expect(question!.text).toMatch(/^[^`]*\?$/);
    expect(procedure!.title).toMatch(`${gap}: `);
    expect(procedure!.text).toContain('`');
  }
});

test.each(STEPS.slice(4, 7))('$folder: only a file with the scaffold gets hints that name its parts', (step) => {
  const solution = solutionOf(ROOT, step);
  const shuffled = shuffledGaps(solution);
  const hints = orderHints(hintsOf(ROOT, step), shuffled, Object.keys(shuffled)[3], true);
  expect(hintsForFile(hints, withoutMarks(solution))).toEqual(hints);
  for (const source of ['', readText(ROOT, `test/alternatives/${step.folder}/from-scratch.ts`)]) {
    const offered = hintsForFile(hints, source);
    expect(offered).toHaveLength(5);
    expect(offered[0]!.text).toBe(hints[0]!.text);
    expect(offered.map(({ title, text }) => title + text).join()).not.toMatch(/`|^\w+: /);
  }
});
