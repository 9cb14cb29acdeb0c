import { describe, expect, test } from 'vitest';
import { fillGaps, gapsIn, markerProblems, starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { earlierSolutionsOf, solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { ROOT } from '../../support/cli.ts';

const START = '// --- your code starts here: add ---';
const END = '// --- your code ends here ---';
const TODO = "throw new Error('TODO step 01: add');";
const file = (...lines: string[]) => ['function add() {', ...lines.map((text) => `  ${text}`), '}'].join('\n');

describe('code before a marker on the same line', () => {
  test('belongs to the gap that the end marker closes', () => {
    const joined = file(START, 'const a = 1;', `return a;  ${END}`);
    expect(gapsIn(joined)).toMatchObject([{ closed: true, lines: ['  const a = 1;', '  return a;'] }]);
    expect(fillGaps(joined, () => [`  ${TODO}`])).toBe(file(START, TODO, END));
    expect(withoutMarks(joined)).toBe(file('const a = 1;', 'return a;'));
    expect(markerProblems(joined)).toEqual([]);
  });

  test.each(ALL_STEPS)('leaves the other gaps of step $number fillable', ({ number }) => {
    const solution = solutionOf(ROOT, ALL_STEPS[number - 1]!);
    const starter = starterOf(solution, number);
    const names = (source: string) => parsePartialStep(source, solution)?.open.map(({ name }) => name);
    expect(names(starter.replace(/throw new Error\('TODO.*\n/, 'return 1;'))).toEqual(names(starter)!.slice(1));
    expect(names(starter.replaceAll(/\n *(?=\/\/ --- your code)/g, ' '))).toEqual(names(starter));
  });
});

test.each([
  ['code after the start marker', file(`${START} return 1;`, END), 'line 2 is a comment'],
  ['code after the end marker', file(START, `${END} return 1;`), 'line 3 is a comment'],
  ['a deleted end marker', file(START, 'return 1;'), 'line 2 has no end marker'],
  ['a misspelled end marker', file(START, 'return 1;', END.replace('ends', 'end')), 'line 2 has no end marker'],
  ['a misspelled start marker', file(START.replace('your', 'yor'), TODO, END), 'line 4 ends a gap whose start'],
  [
    'a changed task',
    file(START.replace('add', 'adxd'), TODO, END),
    `line 2 no longer matches its TODO. It was: ${START}`,
  ],
])('%s is named', (_, source, problem) => {
  expect(markerProblems(source)).toEqual([expect.stringContaining(problem)]);
});

test('released files, files without markers and commented-out copies have no problems', () => {
  for (const step of ALL_STEPS) {
    for (const solution of [solutionOf(ROOT, step), ...earlierSolutionsOf(ROOT, step)]) {
      const starter = starterOf(solution, step.number);
      const copied = `${starter}\n${starter.replaceAll(/^/gm, '// ')}`;
      const sources = [solution, starter, starter.replaceAll('\n', '\r\n'), withoutMarks(solution), copied];
      expect(sources.flatMap(markerProblems)).toEqual([]);
    }
  }
});
