/**
 * Scores a file by its rubric, with unwritten gaps that do nothing. A TODO would otherwise fail the baseline tests, and
 * cancel the points of the finished gaps.
 */
import { startOfBlock } from '../../../src/course/content/code-outline.ts';
import { isFullyWritten } from '../../../src/course/content/gap-state.ts';
import { findTodos, type Todo } from '../../../src/course/content/gaps.ts';
import { blankComments } from '../../../src/course/content/without-comments.ts';
import { isDoneHere, mark, POINTS } from './result.ts';
import type { Marked, RunResult, TestResult } from './result-format.ts';
import { emptyValueOf } from './empty-value.ts';
import type { Rubric } from '../../../src/course/content/step.ts';

/** Answers of code that does nothing. */
export const IDLE_ANSWERS: readonly string[] = ['[]', 'undefined', 'false'];

/**
 * Runs the step's tests on a version of the learner's file. With `only`, it runs the tests with those titles up to the
 * first failure, and skips the others.
 */
export type RunTests = (source: string, only?: readonly string[]) => Promise<RunResult>;

interface Version {
  readonly source: string;
  readonly starter: string;
  readonly rubric: Rubric;
  readonly asWritten: Marked;
}

export async function rubricScore({ source, starter, rubric, asWritten }: Version, run: RunTests): Promise<Marked> {
  const isBroken = asWritten.trouble !== undefined && !reachedTodo(asWritten.trouble);
  if (isDoneHere(asWritten) || asWritten.refusal !== undefined || isBroken || isFullyWritten(source)) return asWritten;
  let best = asWritten;
  for (const version of idleVersions(source, starter)) {
    const idle = await run(version);
    if (idle.refusal !== undefined) continue;
    const marked = markIdleRun(idle, asWritten, rubric);
    const gain = marked.points - best.points || marked.required.passed - best.required.passed;
    if (gain > 0) best = marked;
  }
  return best;
}

export function reachedTodo({ failure }: Pick<TestResult, 'failure'>): boolean {
  return failure?.kind === 'todo';
}

/** The file with gaps that do nothing. If a return type is unknown, there is a version for each idle answer. */
function idleVersions(source: string, starter: string): Set<string> {
  const versions = new Set<string>();
  for (const answer of IDLE_ANSWERS) {
    const statements = new Map(findTodos(starter).map((todo) => [todo.task, idleStatement(starter, todo, answer)]));
    let version = '';
    let position = 0;
    for (const { task, start, end } of findTodos(source)) {
      version += source.slice(position, start) + (statements.get(task) ?? `return ${answer};`);
      position = end;
    }
    versions.add(version + source.slice(position));
  }
  return versions;
}

function idleStatement(starter: string, { start, end }: Todo, fallback: string): string {
  const code = blankComments(starter);
  const header = code.slice(0, startOfBlock(code, start)).slice(0, -1).trimEnd();
  const type = /\)\s*:([^()]*?)(?:=>)?$/.exec(header)?.[1]?.trim();
  const endsFunction = (type !== undefined || header.endsWith('=>')) && /^\s*\}/.test(code.slice(end));
  // A gap in the middle of a function may do nothing by letting the provided code continue.
  if (!endsFunction && fallback === 'undefined') return ';';
  return `return ${emptyValueOf(type ?? '', code) ?? fallback};`;
}

/** The idle run decides what passes. Its messages describe code that the learner did not write, so none is kept. */
function markIdleRun(idle: RunResult, asWritten: RunResult, rubric: Rubric): Marked {
  const tests = idle.tests.map(({ title, passed, further }, index): TestResult => {
    const original = asWritten.tests[index];
    if (original !== undefined && (further || original.passed === passed)) return original;
    return { title, passed, further };
  });
  const run = { ...idle, tests, trouble: idle.trouble && asWritten.trouble };
  const marked = mark(run, rubric);
  if (marked.points < POINTS && !isDoneHere(marked)) return marked;
  // Doing nothing happens to be right, but the step is unfinished. One test that reaches the TODO still fails.
  const index = marked.tests.findIndex((test, i) => !test.further && !test.unscored && !asWritten.tests[i]?.passed);
  const failed = asWritten.tests[index];
  return mark(failed === undefined ? asWritten : { ...run, tests: tests.with(index, failed) }, rubric);
}
