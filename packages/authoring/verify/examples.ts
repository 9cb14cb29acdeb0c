/** Checks that each example in a specification can fail, and that it demands nothing that its check does not. */
import { describeUnpaired, locateTest } from '../../../src/course/content/declared-tests.ts';
import { readerOf } from '../../../src/course/content/test-files.ts';
import { fillGaps, gapsIn, starterOf } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { testFileOf, type Step } from '../../../src/course/content/step.ts';
import { mistakesOf } from '../../../src/course/content/variants.ts';
import { idleOf, IDLE_ANSWERS } from '../../grading/grader.ts';
import { EXAMPLES_ONLY_VARIABLE, SKIPPED, type TestOutcome } from '../../../src/runner/tests/outcome.ts';
import type { Finding } from './finding.ts';
import type { Runners } from './pooled-test-runner.ts';

interface Sample {
  /** Completes "fails on …". */
  readonly name: string;
  readonly source: string;
}

/** Finds the checks that have lost their example, and the first required test that is skipped. */
export async function checkDeclarations(root: string, step: Step, runners: Runners): Promise<Finding[]> {
  const { tests = [] } = (await runners.runQuickly(step, { env: { [EXAMPLES_ONLY_VARIABLE]: '1' } })) ?? {};
  const finding = ({ title }: TestOutcome, problem: string): Finding => {
    const { file = testFileOf(step), line = 1 } = locateTest(readerOf(root), step, title) ?? {};
    return { where: `${file}:${line}`, problem };
  };
  const skipped = tests.find((test) => test.skipped);
  return [
    ...tests.filter((test) => test.isUnpaired).map((test) => finding(test, describeUnpaired(step, test))),
    ...(skipped === undefined ? [] : [finding(skipped, SKIPPED)]),
  ];
}

/** The alternatives are left out, because they must pass every test anyway. */
export async function checkExamples(root: string, step: Step, runners: Runners): Promise<Finding[]> {
  const solution = solutionOf(root, step);
  const starter = starterOf(solution, step.number);
  const testsOn = async (source: string): Promise<readonly TestOutcome[]> =>
    (await runners.runQuickly(step, { source, env: { [EXAMPLES_ONLY_VARIABLE]: '1' } }))?.tests ?? [];
  // Every check fails on the starter, and a failure says whether its test has an example.
  const { tests: all = [] } = (await runners.runQuickly(step, { source: starter, env: {} })) ?? {};
  const unproven = new Set(all.filter(({ example }) => example !== undefined).map(titleOf));
  if (unproven.size === 0) return [];

  const mistakes = mistakesOf(root, step).flatMap(({ where, source }) =>
    source === undefined ? [] : [{ name: `the mistake at ${where}`, source }],
  );
  const samples = [...mistakes, ...idleVersions(starter), ...halfWrittenVersions(solution, starter)];
  const results = await Promise.all(samples.map(({ source }) => testsOn(source)));
  const tooStrict = new Map<string, string>();
  for (const [index, tests] of results.entries()) {
    for (const test of tests.filter(hasFailedExample)) {
      // Code that throws would also fail an example that asserts nothing.
      if (test.failure?.kind !== 'todo' && test.place === undefined) unproven.delete(test.title);
      if (test.example === 'failed alone' && !tooStrict.has(test.title))
        tooStrict.set(test.title, samples[index]!.name);
    }
  }
  const problems = [
    ...[...tooStrict].map(([title, name]) => `the example “${title}” fails on ${name}, but its check passes`),
    ...[...unproven].map((title) => `the example “${title}” fails on no known mistake; add one, or sharpen it`),
  ];
  return problems.map((problem) => ({ where: testFileOf(step), problem }));
}

const hasFailedExample = ({ example }: TestOutcome): boolean => example === 'failed' || example === 'failed alone';
const titleOf = ({ title }: TestOutcome): string => title;

/** Code that does nothing, which sets the grader's baseline. */
function idleVersions(starter: string): Sample[] {
  return IDLE_ANSWERS.map((answer) => ({ name: `code that only returns ${answer}`, source: idleOf(starter, answer) }));
}

/** The solution with every combination of open gaps, as the grader and a student edition run it. */
function halfWrittenVersions(solution: string, starter: string): Sample[] {
  const todos = gapsIn(starter);
  const combinations = todos.reduce<number[][]>((all, _, gap) => [...all, ...all.map((open) => [...open, gap])], [[]]);
  return combinations.slice(1).map((open) => ({
    name: `the solution without gap ${open.map((gap) => gap + 1).join(', ')}`,
    source: fillGaps(solution, (_, gap) => (open.includes(gap) ? todos[gap]!.lines : undefined)),
  }));
}
