/**
 * Scores an unwritten gap like one that does nothing. Its TODO would otherwise fail the baseline tests, and cancel the
 * points of the finished gaps. The grader and the browser's preview both use this, and it needs no solution.
 */
import { gapNames } from '../../course/content/gap-functions.ts';
import { findTodos, gapsIn, type Todo } from '../../course/content/gaps.ts';
import { blankComments } from '../../course/content/without-comments.ts';
import { classifyTodo } from '../../host/failure/failure.ts';
import { isDoneHere, mark, POINTS, type Marked, type RunResult, type TestResult } from '../result.ts';
import { emptyValueOf } from './empty-value.ts';
import type { Rubric } from './rubrics.ts';

/** Answers of code that does nothing. */
export const IDLE_ANSWERS: readonly string[] = ['[]', 'undefined', 'false'];

export interface Attempt {
  /** The learner's step file. */
  readonly source: string;
  /** Every known version of the starter, the current one first. */
  readonly starters: readonly string[];
  readonly rubric: Rubric;
}

/** @param run runs the step's tests on a version of the learner's file */
export async function scoreAttempt(
  { source, starters, rubric }: Attempt,
  run: (source: string) => Promise<RunResult>,
): Promise<Marked> {
  const asWritten = await run(source);
  let best = mark(asWritten, rubric);
  const isBroken = asWritten.trouble !== undefined && !reachedTodo(asWritten.trouble);
  if (isDoneHere(asWritten) || asWritten.refusal !== undefined || isBroken) return best;
  const [starter = ''] = starters;
  const unwritten = unwrittenGaps(source, starter, asWritten);
  if (unwritten.length === 0) return best;

  for (const version of isBegun(source, starters) ? idleVersions(source, starter) : []) {
    const idle = await run(version);
    if (idle.refusal !== undefined) continue;
    const marked = markIdleRun(idle, asWritten, rubric);
    const gain = marked.points - best.points || marked.required.passed - best.required.passed;
    if (gain > 0) best = marked;
  }
  return { ...best, unwritten };
}

export function reachedTodo({ message = '' }: Pick<TestResult, 'message'>): boolean {
  return classifyTodo(message) !== undefined;
}

/** The functions that are untouched, or that threw their TODO. A TODO below a final `return` is neither. */
function unwrittenGaps(source: string, starter: string, { tests, trouble }: RunResult): string[] {
  const messages = [trouble, ...tests].map((each) => each?.message).join('\n');
  const untouched = untouchedTasks(source, starter);
  const [gaps, names] = [gapsIn(starter), gapNames(starter)];
  const open = findTodos(source).filter(({ task, message }) => untouched.includes(task) || messages.includes(message));
  return [...new Set(open.map(({ task }) => names[gaps.findIndex((gap) => gap.task === task)] || 'a TODO'))];
}

/** A gap is untouched if its TODO still follows the same line of code as in the starter. Its markers may be gone. */
function untouchedTasks(source: string, starter: string): string[] {
  const remaining = findTodos(source);
  return findTodos(starter).flatMap(({ task, start }) => {
    const todo = remaining.find((each) => each.task === task);
    if (todo === undefined) return [];
    const above = blankComments(starter.slice(0, start)).match(/\w.*/g)?.at(-1) ?? '';
    return wordsOf(source.slice(0, todo.start)).endsWith(wordsOf(above)) ? [task] : [];
  });
}

/** Formatting a starter, or editing it outside its gaps, does not begin the step. */
function isBegun(source: string, starters: readonly string[]): boolean {
  const [current = ''] = starters;
  if (untouchedTasks(source, current).length === findTodos(current).length) return false;
  return !starters.map(wordsOf).includes(wordsOf(source));
}

function wordsOf(code: string): string {
  return blankComments(code).match(/\w+/g)?.join(' ') ?? '';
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
  const header = headerOfBlock(code, start);
  const type = /\)\s*:([^()]*?)(?:=>)?$/.exec(header)?.[1]?.trim();
  const endsFunction = (type !== undefined || header.endsWith('=>')) && /^\s*\}/.test(code.slice(end));
  // A gap in the middle of a function may do nothing by letting the provided code continue.
  if (!endsFunction && fallback === 'undefined') return ';';
  return `return ${emptyValueOf(type ?? '', code) ?? fallback};`;
}

/** The code before the opening brace of the block that contains `position`. */
function headerOfBlock(code: string, position: number): string {
  let depth = 0;
  for (let at = position; at >= 0; at--) {
    if (code[at] === '}') depth++;
    if (code[at] === '{') depth--;
    if (depth < 0) return code.slice(0, at).trimEnd();
  }
  return '';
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
