import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { solutionOf } from '../../../src/course/content/material.ts';
import { describeMissingFile } from '../../../src/platform/fs/missing-file.js';
import { starterOf, todosOf } from '../../../src/course/content/gaps.ts';
import { record } from '../../../src/runner/recording/record.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { COURSE_STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../src/runner/tests/runner.ts';
import { buildEdition } from '../../browser/edition.ts';
import { Handout } from '../../publishing/handouts.ts';
import { isShipped } from '../../../src/course/files/release-files.ts';
import { knownStarters } from '../../../src/course/source/edition.ts';

/** What was looked at in a step, and what is wrong with it. */
export interface StepCheck {
  readonly step: number;
  readonly folder: string;
  /** How long the tests of the solution took on this machine, in seconds. */
  readonly seconds: number;
  /** How many tests the solution passes. */
  readonly passed: number;
  readonly tests: number;
  /** Empty when everything is right. */
  readonly problems: readonly string[];
}

/**
 * Is everything right that will be shown and handed out? For each step: the solution passes its
 * tests, what learners start from fails with its own TODO, that is what lies in `steps/`, there is a
 * lesson with hints, and the run that is shown plays to its end.
 */
export async function checkAll(onStep: (check: StepCheck) => void): Promise<readonly StepCheck[]> {
  const runner = await TestRunner.open({ root: ROOT, code: join(ROOT, 'solutions') });
  const checks: StepCheck[] = [];
  try {
    for (const step of COURSE_STEPS) {
      const check = await checkStep(runner, step);
      checks.push(check);
      onStep(check);
    }
  } finally {
    await runner.close();
  }
  return checks;
}

/** Builds the browser edition. Missing build tools are only a warning, since a class can do without the page. */
export async function checkPage(): Promise<{ readonly problem?: string; readonly warning?: string }> {
  if (!existsSync(join(ROOT, 'packages', 'browser', 'node_modules'))) return { warning: 'the browser edition was not checked; run node rumor web build first' };
  try {
    await buildEdition(new Handout(ROOT), () => {});
    return {};
  } catch (error) {
    return { problem: `the browser edition does not build: ${(error as Error).message}` };
  }
}

async function checkStep(runner: TestRunner, step: Step): Promise<StepCheck> {
  const solution = solutionOf(ROOT, step);
  const starter = starterOf(solution, step.number);
  const problems: string[] = [];
  const started = performance.now();
  const right = await runner.run(step);
  const seconds = Math.round((performance.now() - started) / 100) / 10;
  const failed = right.tests.find((test) => !test.passed);
  if (right.trouble !== undefined) problems.push(`the solution: ${right.trouble.message}`);
  else if (failed !== undefined) problems.push(`the solution fails "${failed.title}": ${failed.message ?? ''}`);
  else if (right.tests.length === 0) problems.push('there are no tests');
  const red = await runner.run(step, { source: starter });
  const todo = red.tests.find((test) => !test.passed)?.message ?? red.trouble?.message ?? '';
  if (isDone(red)) problems.push('the starter already passes the tests');
  else if (!todosOf(solution, step.number).some((each) => todo.includes(each))) problems.push(`the starter should fail with its TODO, but fails with: ${todo}`);
  problems.push(...checkHandout(step, starter), ...(await checkRun(step)));
  return { step: step.number, folder: step.folder, seconds, passed: right.tests.filter((test) => test.passed).length, tests: right.tests.length, problems };
}

function checkHandout(step: Step, starter: string): string[] {
  const problems: string[] = [];
  const read = (path: string): string | undefined => (existsSync(join(ROOT, path)) ? readFileSync(join(ROOT, path), 'utf8').replaceAll('\r\n', '\n') : undefined);
  const name = `steps/${fileOf(step)}`;
  const text = read(name);
  if (text !== starter) {
    // Only a file that certainly holds no one's work may be reset.
    const isUnedited = text === undefined || isShipped(ROOT, name) || knownStarters(ROOT, step).includes(text);
    const advice = isUnedited
      ? `differs from the starter; before distributing it, run: node rumor reset ${step.number}`
      : `has been edited, so a clone or package of this folder would include that work. To test it, run: node rumor check ${step.number}`;
    problems.push(`${name} ${advice}`);
  }
  for (const page of step.isOwn === true ? ['README.md'] : ['README.md', 'hints.md']) {
    const file = join(ROOT, 'steps', step.folder, page);
    if (!existsSync(file)) problems.push(describeMissingFile(ROOT, file));
  }
  return problems;
}

async function checkRun(step: Step): Promise<string[]> {
  const { film, fault } = await record({ step: step.number, code: join(ROOT, 'solutions'), scenario: standardScenario(step), trace: false });
  if (fault !== undefined) return [`the step's simulation fails: ${fault.sentence}`];
  return film === undefined || film.frames.length < 2 ? ["the step's simulation has no rounds"] : [];
}
