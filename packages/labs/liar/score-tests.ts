/** Scores a learner's tests: a useful test passes on every correct solution, and fails on a liar. */
import { join, relative } from 'node:path';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS, stepsRunBy } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { SOLUTION_STYLES, styledSolution } from '../../../src/course/content/variants.ts';
import { inCopyOfSteps, writeSteps } from '../../../src/course/source/workspace.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import type { OwnTest } from '../../../src/runner/tests/own-tests.ts';
import { ownFailureLines } from '../../../src/runner/tests/render-own-tests.ts';
import { TestRunner } from '../../../src/runner/tests/runner.ts';
import { join as joinLine, line, plural, type Line } from '../../../src/platform/text/line.ts';
import { tellBusy } from '../../../src/terminal/progress.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { mistakeOf } from './liar-code.ts';
import { choicesOf, liarsOf } from './liars.ts';

export interface TestScore {
  readonly solutions: number;
  /** The number of tests that pass on every correct solution. Only these can catch a liar. */
  readonly valid: number;
  readonly invalid: readonly { readonly test: OwnTest; readonly isOnReference: boolean }[];
  readonly liars: readonly { readonly caughtBy: readonly string[]; readonly isInconclusive: boolean }[];
}

/** The learner's step files play no part, so tests can be written and scored before the step itself. */
export async function scoreTests(root: string, step: Step, code = 'steps'): Promise<TestScore> {
  const liars = liarsOf(step).map((liar) => mistakeOf(root, step, liar).source);
  const styled = SOLUTION_STYLES.flatMap((style) => styledSolution(root, step, style) ?? []);
  const solutions = [...new Set([solutionOf(root, step), ...styled])];
  const runs = await runAgainst(root, step, [...solutions, ...liars], code);
  const onReference = runs[0]!;
  if (onReference.length === 0) {
    throw new UsageError(
      `steps/${step.folder} has no tests to score: add a *.test.ts file (see docs/writing-tests.md)`,
    );
  }

  let valid = onReference.map(({ id }) => id);
  const invalid = new Map<string, TestScore['invalid'][number]>();
  for (const [index, source] of solutions.entries()) {
    const tests = runs[index]!;
    valid = valid.filter((id) => tests.some((test) => test.id === id && test.state === 'passed'));
    const failures = tests.filter(({ id, state }) => state !== 'passed' && !invalid.has(id));
    const isOnReference = index === 0;
    const folder = isOnReference ? 'solutions' : `.workshop/correct-${index}`;
    if (!isOnReference && failures.length > 0) writeSteps(root, join(root, folder), step, source);
    for (const test of failures) invalid.set(test.id, { test: replayingOn(folder, test), isOnReference });
  }
  return {
    solutions: solutions.length,
    valid: valid.length,
    invalid: [...invalid.values()],
    liars: runs.slice(solutions.length).map((tests) => ({
      caughtBy: tests.filter(({ id, state }) => state === 'failed' && valid.includes(id)).map(({ title }) => title),
      isInconclusive: tests.some(({ id, state }) => state === 'broken' && !invalid.has(id)),
    })),
  };
}

/** Runs the tests in `code` once for each version of the step's file, on top of the earlier reference solutions. */
export function runAgainst(root: string, step: Step, sources: readonly string[], code: string): Promise<OwnTest[][]> {
  async function trial(folder: string): Promise<OwnTest[][]> {
    const copy = slashed(relative(root, folder));
    const runner = await TestRunner.open({ root, code: copy });
    try {
      const runs: OwnTest[][] = [];
      for (const source of sources) {
        const { tests } = await runner.runOwnTests(step, { source, onBusy: tellBusy });
        runs.push(tests.map((test) => withOriginalPaths(test, copy)));
      }
      return runs;
    } finally {
      await runner.close();
    }
  }
  return inCopyOfSteps(root, stepsRunBy(step), trial, code);
}

function withOriginalPaths(test: OwnTest, copy: string): OwnTest {
  const { message, place } = test;
  // A line number in a solution would be wrong in the learner's file of the same name.
  const isInTest = place !== undefined && !ALL_STEPS.some(({ file }) => place.file.endsWith(`/${file}`));
  return {
    ...test,
    message: message?.replaceAll(copy, 'steps'),
    place: isInTest ? { file: place.file.replace(copy, 'steps'), line: place.line } : undefined,
  };
}

function replayingOn(folder: string, test: OwnTest): OwnTest {
  const { run } = test;
  return run?.replay === undefined ? test : { ...test, run: { ...run, replay: `${run.replay} --code ${folder}` } };
}

export function renderScore(step: Step, { solutions, valid, invalid, liars }: TestScore): Line[] {
  const lines: Line[] = [];
  for (const { test, isOnReference } of invalid) {
    const solution = isOnReference ? 'the reference solution' : 'a correct solution that makes other choices';
    const reason = test.state === 'broken' ? 'this file has an error' : `it fails on ${solution}`;
    lines.push(line(`Not counted, because ${reason}:`), ...ownFailureLines(test), []);
  }
  lines.push(line(`${plural(valid, 'test')} passed on all ${solutions} correct solutions of step ${step.number}.`));
  lines.push(...liars.map((liar, index) => joinLine(line(`  liar ${index + 1}  `), verdictOn(liar))));
  const caught = liars.filter(({ caughtBy }) => caughtBy.length > 0).length;
  lines.push(line(`Your tests catch ${caught} of ${liars.length} liars.`, 'bold'));
  const missed = liars.findIndex(({ caughtBy }) => caughtBy.length === 0);
  if (missed === -1) return lines;
  return [
    ...lines,
    [],
    line('Each liar has one of these bugs:'),
    ...choicesOf(step).map(({ letter, liar }) => line(`  ${letter}  ${liar.description}`)),
    line(`Study one that you missed:  node rumor liar ${step.number} ${missed + 1}`),
    line('How to write a test:        docs/writing-tests.md'),
  ];
}

function verdictOn({ caughtBy, isInconclusive }: TestScore['liars'][number]): Line {
  const [first, ...others] = caughtBy;
  if (first === undefined) return line(isInconclusive ? 'missed: a test file did not finish' : 'missed', 'bad');
  return joinLine(
    line('caught', 'good'),
    line(` by "${first}"${others.length > 0 ? ` and ${others.length} more` : ''}`),
  );
}
