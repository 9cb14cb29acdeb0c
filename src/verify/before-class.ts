import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { solutionOf } from '../course/content/material.ts';
import { describeMissingFile } from '../platform/fs/missing-file.js';
import { starterOf, todosOf } from '../course/content/gaps.ts';
import { record } from '../runner/recording/record.ts';
import { ROOT } from '../platform/fs/root.ts';
import { COURSE_STEPS } from '../course/content/course-steps.ts';
import { standardScenario } from '../course/content/step-runs.ts';
import { fileOf, type Step } from '../course/content/step.ts';
import { isDone } from '../runner/tests/outcome.ts';
import { TestRunner } from '../runner/tests/runner.ts';
import { checkSections } from '../deck/check-sections.ts';
import { DeckError } from '../deck/deck-files.ts';
import { findBrokenSimulations } from '../deck/broken-simulations.ts';
import { buildEdition } from '../distribution/browser-edition.ts';
import { Handout } from '../distribution/handout/handout.ts';
import { isShipped } from '../distribution/release-files.ts';
import { knownStarters } from '../course/source/edition.ts';
import { exportedNames, findImports } from '../course/source/imports.ts';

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

/**
 * Whether `code` is only a function or a body from a step's file. It would fail for lack of the provided code, whatever
 * the student wrote.
 */
export function isExcerpt(step: Step, code: string): boolean {
  if (!/\bexport\b/.test(code)) return true;
  if (code.includes(`* Step ${step.folder.slice(0, 2)}: `)) return false;
  const starters = knownStarters(ROOT, step);
  const importsCode = (text: string): boolean => findImports(text).some(({ isTypeOnly }) => !isTypeOnly);
  if (starters.length > 0 && starters.every(importsCode) && findImports(code).length === 0) return true;
  const exported = exportedNames(code);
  const [current = [], ...earlier] = starters.map((starter) => exportedNames(starter) ?? []);
  return current.some((name) => earlier.every((names) => names.includes(name)) && exported?.includes(name) === false);
}

/** What is wrong with the deck. An instructor may have slides of their own, and no folder `slides`. */
export async function problemOfSlides(): Promise<string | undefined> {
  try {
    if (existsSync(join(ROOT, 'slides'))) await checkSections(ROOT);
    return findBrokenSimulations(ROOT)[0];
  } catch (error) {
    if (error instanceof DeckError) return error.message;
    throw error;
  }
}

/** Builds the browser edition. Missing build tools are only a warning, since a class can do without the page. */
export async function checkPage(): Promise<{ readonly problem?: string; readonly warning?: string }> {
  if (!existsSync(join(ROOT, 'web', 'node_modules'))) return { warning: 'the browser edition was not checked; run node rumor web build first' };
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
