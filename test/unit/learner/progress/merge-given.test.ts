import { parseSync } from 'vite';
import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { earlierSolutionsOf, readText, solutionOf } from '../../../../src/course/content/material.ts';
import { originOf } from '../../../../src/course/source/origin.ts';
import { STEPS } from '../../../../src/course/content/steps.ts';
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

test.each(versions)('step $number keeps an edit of a line that we have not changed', ({ old, before, now }) => {
  const lines = old.split('\n');
  const isInBoth = (line: string) => [before, now].every((given) => given.split('\n').includes(line));
  const lost = lines.filter((line, i) => {
    if (!/^\s*(?!import )\w/.test(line) || !isInBoth(line)) return false;
    const edited = line.replace(/\w+(?=\W*$)/, '$&Mine');
    return !mergeGiven(lines.with(i, edited).join('\n'), before, now).text.split('\n').includes(edited);
  });
  expect(lost).toEqual([]);
});

test.each(['  /** Says whether it cooled. */\n', '  mine = 1;\n', ''])('an edit stays, and %j above it', (own) => {
  const { old, before, now } = versions[3]!;
  const edited = `${own}  private judge(feedback: Feedback): boolean {\n`;
  const { text, left } = mergeGiven(old.replace(/.*\n.*private judge.*\n/, edited), before, now);
  expect(text).toContain(`  }\n\n${edited}`);
  expect(left).toEqual([]);
});

test('a method that was moved stays where it is, and gets its new comment there', () => {
  const { old, before, now } = versions[3]!;
  const judgeAndNext = /( {2}\/\*\*[^/]*\/\n {2}private judge[^]*?\n {2}}\n\n)([^]*?\n {2}}\n\n)/;
  const move = (code: string) => code.replace(judgeAndNext, '$2$1');
  expect(move(old)).not.toBe(old);
  const { text, left } = mergeGiven(move(old), before, now);
  expect([starterOf(text, 4), left]).toEqual([move(now), []]);
});

test('a gap without its end mark is not said to be gone', () => {
  const { old, before, now } = versions[1]!;
  expect(mergeGiven(old.replace(/.*your code ends.*\n/g, ''), before, now).left.filter(({ task }) => task)).toEqual([]);
});

test('a helper of their own that looks like a newer one of ours does not hide which version they began with', () => {
  const { old, before, now } = versions[7]!;
  const helper = '  private incarnation(version: number): number {\n    return Math.floor((version - 1) / 3);\n  }\n';
  const mine = old.replace(/^ {2}leave\(.*\{\n[\s\S]*?^ {2}\}\n/m, `$&${helper}`);
  expect(mine).toContain(helper);
  expect(originOf(mine, [now, ...earlierSolutionsOf(ROOT, STEPS[7]!).map((each) => starterOf(each, 8))])).toBe(before);
});

test('a mark that was deleted does not hide which version they began with', () => {
  const old = readText(ROOT, 'test/earlier/08-cluster/cluster-640c0a9.ts.txt');
  const [before, now] = [starterOf(old, 8), versions[7]!.now];
  const mine = old.replace(/.*starts here: tell some others.*\n/, '');
  expect(mine).not.toBe(old);
  expect(originOf(mine, [now, ...earlierSolutionsOf(ROOT, STEPS[7]!).map((each) => starterOf(each, 8))])).toBe(before);
});
