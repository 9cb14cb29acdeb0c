import { expect, test } from 'vitest';
import { gapsIn } from '../../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { allLines, problemLines } from '../../../../src/learner/language/problem-lines.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { textOf } from '../../../../src/platform/text/line.ts';

const file = 'steps/03-merge/merge.ts';
const source = solutionOf(ROOT, STEPS[2]!);
const [isNewer, merge] = gapsIn(source);
const problems = [
  { kind: 'mistake', file: 'steps/02-push/push.ts', line: 1, message: 'earlier' },
  { kind: 'type', file, line: isNewer!.from, message: 'isNewer' },
  { kind: 'type', file, line: merge!.from, message: 'merge' },
  { kind: 'mistake', file, line: 1, message: 'advice' },
] as const;

test.each([
  ['merge', ['advice', 'merge', 'isNewer']],
  ['isNewer', ['advice', 'isNewer', 'merge']],
])('in the gap %s, the order is %j', (gap, order) => {
  const lines = problemLines(problems, { file, source, gap });
  expect(allLines(lines).map((line) => textOf(line).split(' ').at(-1))).toEqual(order);
});

test("an earlier step's problem shows only if its line threw, and a missing annotation only in its gap", () => {
  const all = [problems[0], { ...problems[1], kind: 'annotation' }] as const;
  const shown = (gap: string, place?: { file: string; line: number }) =>
    allLines(problemLines(all, { file, source, gap }, { place })).map((line) => textOf(line).split(' ').at(-1));
  expect([shown('isNewer'), shown('merge'), shown('merge', problems[0])]).toEqual([['isNewer'], [], ['earlier']]);
});

test("a passing step does not mention an earlier step's problems", () => {
  expect(problemLines([problems[0]], { file, source, gap: undefined }).summary).toBeUndefined();
});

test('a type error leads only where the code crashed, and then replaces the reason and its repeats', () => {
  const error = problems[2];
  const both = [error, { ...error, message: 'again' }];
  const focus = { file, source, gap: 'merge' };
  expect(problemLines(both, focus, {}).advice).toEqual([]);
  const lines = problemLines(both, focus, { hasThrown: true, place: { file, line: error.line } });
  expect(lines).toMatchObject({ cause: { message: 'merge', replacesReason: true }, errors: [] });
});
