import { expect, test } from 'vitest';
import { solutionProblems, stepProblems } from '../../../../src/course/content/step-problems.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const FIRST = ALL_STEPS[0]!;
const START = '// --- your code starts here: do it ---';
const END = '// --- your code ends here ---';
const CODE = ['const others = members.filter(isPeer);', 'return others.length;'];

test('this course has no problems', () => {
  expect(stepProblems(ROOT, ALL_STEPS)).toEqual([]);
});

test.each([
  [[START.replace('your', 'Your'), ...CODE, END], 1, 'misspelled'],
  [[START, 'a', END, START.toUpperCase(), ...CODE, END.toUpperCase()], 4, 'misspelled'],
  [[START, 'a', END, START.replaceAll('---', '—'), ...CODE, END.replaceAll('---', '—')], 4, 'misspelled'],
  [[START, ...CODE, END.replace('ends', 'end')], 4, 'misspelled'],
  [[START, `a(); ${END}`], 2, 'on its own line'],
  [[...CODE, END], 3, 'no start marker'],
  [[START, ...CODE], 1, 'no end marker'],
  [[START, 'a', START.replace('it', 'more'), 'b', END], 1, 'no end marker'],
  [['// --- your code starts here: ---', 'a', END], 1, 'no task'],
  [[START.replace('it', "what's due"), 'a', END], 1, 'quotes'],
  [[START, 'a', END, START, 'b', END], 4, 'same task'],
  [[START, '// Count them.', END, ...CODE], 1, 'empty'],
  [[...CODE.map((line) => `  // ${line}`), START, ...CODE, END], 3, "contains this gap's solution"],
])('the solution %j is rejected at line %i: %s', (lines, line, cause) => {
  expect(solutionProblems(FIRST, lines.join('\n'))).toEqual([
    { where: `solutions/${FIRST.folder}/${FIRST.file}:${line}`, problem: expect.stringContaining(cause) },
  ]);
});

test.each([
  ['your code', 'you code'],
  ['your code', 'your cdoe'],
  ['your code', 'student code'],
  ['your code', 'your solution'],
  ['here', 'hre'],
  ['---', '==='],
  ['--- your', 'yuor'],
])('a second gap with %j written as %j in both markers is rejected', (right, wrong) => {
  const lines = [START, 'a', END, START.replace(right, wrong), ...CODE, END.replace(right, wrong)];
  expect(solutionProblems(FIRST, lines.join('\n'))).toEqual([
    { where: expect.stringMatching(/:4$/), problem: expect.stringContaining('misspelled') },
  ]);
});

test('a comment may mention your code', () => {
  const lines = ['// Your code must not modify the list.', '// The round ends here.', START, ...CODE, END];
  expect(solutionProblems(FIRST, lines.join('\n'))).toEqual([]);
});
