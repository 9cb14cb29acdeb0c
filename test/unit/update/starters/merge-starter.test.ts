import { expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { earlierSolutionsOf, readText } from '../../../../src/course/content/material.ts';
import { originOf } from '../../../../src/course/source/starter-origin.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { mergeStarter } from '../../../../src/update/starters/merge-starter.ts';
import { ROOT } from '../../support/cli.ts';
import { versions } from './step-versions.ts';

test.each(['  /** Says whether it cooled. */\n', '  mine = 1;\n', ''])('keeps an edit with %j above it', (own) => {
  const { old, before, now } = versions[3]!;
  const edited = `${own}  private judge(feedback: Feedback): boolean {\n`;
  const { text, left } = mergeStarter(old.replace(/.*\n.*private judge.*\n/, edited), before, now);
  expect(text).toContain(`  }\n\n${edited}`);
  expect(left).toEqual([]);
});

test('a method that was moved stays where it is, and gets its new comment there', () => {
  const { old, before, now } = versions[3]!;
  const judgeAndNext = /( {2}\/\*\*[^/]*\/\n {2}private judge[^]*?\n {2}}\n\n)([^]*?\n {2}}\n\n)/;
  const move = (code: string) => code.replace(judgeAndNext, '$2$1');
  expect(move(old)).not.toBe(old);
  const { text, left } = mergeStarter(move(old), before, now);
  expect([starterOf(text, 4), left]).toEqual([move(now), []]);
});

test('does not report a gap as removed if only its end marker is missing', () => {
  const { old, before, now } = versions[1]!;
  expect(mergeStarter(old.replace(/.*your code ends.*\n/g, ''), before, now).left.filter(({ task }) => task)).toEqual(
    [],
  );
});

test("identifies the starter version even if a learner's helper resembles a newer provided one", () => {
  const { old, before, now } = versions[7]!;
  const helper = '  private incarnation(version: number): number {\n    return Math.floor((version - 1) / 3);\n  }\n';
  const mine = old.replace(/^ {2}leave\(.*\{\n[\s\S]*?^ {2}\}\n/m, `$&${helper}`);
  expect(mine).toContain(helper);
  expect(originOf(mine, [now, ...earlierSolutionsOf(ROOT, STEPS[7]!).map((each) => starterOf(each, 8))])).toBe(before);
});

test('identifies the starter version after a marker is deleted', () => {
  const old = readText(ROOT, 'test/earlier/08-cluster/cluster-640c0a9.ts.txt');
  const [before, now] = [starterOf(old, 8), versions[7]!.now];
  const mine = old.replace(/.*starts here: tell some others.*\n/, '');
  expect(mine).not.toBe(old);
  expect(originOf(mine, [now, ...earlierSolutionsOf(ROOT, STEPS[7]!).map((each) => starterOf(each, 8))])).toBe(before);
});
