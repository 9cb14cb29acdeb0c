import { expect, test } from 'vitest';
import { adviceOnTodo, isUnwritten, readGaps } from '../../../../src/course/content/gap-state.ts';
import { starterOf, withoutMarks } from '../../../../src/course/content/gaps.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { knownSolutions } from '../../../../src/course/source/edition.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const START = '// --- your code starts here: add ---';
const END = '// --- your code ends here ---';
const TODO = "throw new Error('TODO step 01: add');";
const file = (...lines: string[]): string =>
  ['function add(a): { sum: number } {', ...lines.map((line) => `  ${line}`), '}'].join('\n');
const STARTER = file(START, TODO, END);

test.each([
  [[START, '/* soon */', TODO, END], 'unwritten', false],
  [[START, 'console.log(a);', TODO, END], 'blocked', false],
  [[START, 'a.forEach((b) => console.log(b));', TODO, END], 'blocked', false],
  [[START, 'a.forEach((b) => {', 'console.log(b);', '});', END], 'written', false],
  [[START, 'a.forEach((b) => {', 'console.log(b);', 'b.pop();', '});', END], 'written', true],
  [[START, 'a.forEach(store);', END], 'written', true],
  [[START, 'a', TODO, END], 'blocked', false],
  [[START, TODO, 'return a;', END], 'blocked', false],
  [[START, TODO, END, 'return a;'], 'blocked', false],
  [['a.push(1);', START, TODO, END], 'blocked', true],
  [[START, 'if (a) return a;', TODO, END], 'blocked', true],
  [[START, 'switch (a) { case 1: return a; default:', TODO, '}', END], 'blocked', true],
  [['return a;', START, TODO, END], 'written', true],
  [[START, `// ${TODO}`, END], 'written', false],
  [[START, 'const b = a', '  .map((c) => { return c; })', 'if (b) { console.log(b) }', END], 'written', false],
  [[START, 'const b = a', 'return b', END], 'written', true],
  [[START, 'const b = a++', 'return b', END], 'written', true],
])('%j is %s', (lines, state, hasWork) => {
  const source = file(...lines);
  for (const version of [source, withoutMarks(source), source.replaceAll('\n', '\r\n')]) {
    expect(readGaps(version, STARTER)).toMatchObject([{ name: 'add', state, hasWork }]);
  }
  expect(parsePartialStep(source, STARTER)!.open).toHaveLength(state === 'unwritten' ? 1 : 0);
});

test("provided code in a gap's function is not the learner's", () => {
  const starter = file('a.sort();', START, TODO, END, 'return { sum };');
  expect(isUnwritten(starter, starter)).toBe(true);
  expect(readGaps(starter.replace(START, 'a.pop();\n$&'), starter)).toMatchObject([{ state: 'blocked' }]);
  expect(readGaps(starter.replace(TODO, 'const sum = 1;'), starter)).toMatchObject([{ hasWork: true }]);
});

test('only a TODO beside code gets the advice to delete it', () => {
  expect(adviceOnTodo(TODO, readGaps(STARTER, STARTER))).toBeUndefined();
  expect(adviceOnTodo(TODO, readGaps(file(START, TODO, 'return a;', END), STARTER))).toContain('Delete line 3');
});

test.each(ALL_STEPS)('every released starter of $folder is unwritten, with or without markers', (step) => {
  for (const solution of knownSolutions(ROOT, step)) {
    const starter = starterOf(solution, step.number);
    expect([starter, withoutMarks(starter)].map((source) => isUnwritten(source, solution))).toEqual([true, true]);
  }
});
