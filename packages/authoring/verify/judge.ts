import type { Mistake } from '../../../src/course/content/variants.ts';
import { explanationText, type Explanation } from '../../../src/runner/tests/explanation.ts';
import { firstFailure, isDone, type StepOutcome, type TestOutcome } from '../../../src/runner/tests/outcome.ts';
import { regenerateCommand } from './finding.ts';

const MOST_LINES = 10;
const LONGEST_LINE = 240;
const STACK_FRAME = /^\s*at .+:\d+(:\d+)?\)?$/m;
const LIBRARY = /\b(vitest|fast-check|chai|AssertionError|node_modules|fc\.assert)\b/i;

/** What is wrong with the explanation of a failure, as the learner reads it. */
export function messageProblems({ message = '', place, example, given, explanation }: TestOutcome): string[] {
  // "given" lists every event that it takes to reproduce the failure, so it has no limit.
  const lines = message.replace(explanationText({ given }), '').split('\n');
  const longest = Math.max(...lines.map((line) => line.length));
  const library = LIBRARY.exec(message)?.[0];
  const problems: string[] = [];
  if (lines.length > MOST_LINES) problems.push(`is ${lines.length} lines long; ${MOST_LINES} are allowed`);
  if (longest > LONGEST_LINE) problems.push(`has a line of ${longest} characters; ${LONGEST_LINE} are allowed`);
  if (STACK_FRAME.test(message)) problems.push('has a stack frame in it');
  if (library !== undefined) problems.push(`mentions ${JSON.stringify(library)}, an implementation detail of the tests`);
  if (explanation === undefined && place === undefined) problems.push('has neither a "your code / expected / because" explanation nor a source location');
  const stranger = example === 'failed' && explanation ? nodeOnlyInReason(explanation) : undefined;
  if (stranger !== undefined)
    problems.push(`names ${stranger} only in its reason, which must also fit the test's example`);
  return problems;
}

function nodeOnlyInReason({ because = '', ...evidence }: Explanation): string | undefined {
  const numbers: readonly string[] = Object.values(evidence).join(' ').match(/\d+/g) ?? [];
  return [...because.matchAll(/\bnode (\d+)/g)].find(([, id]) => !numbers.includes(id!))?.[0];
}

/** A starter: every test fails, and says which gap is open. */
export function judgeStarter(outcome: StepOutcome, todos: readonly string[]): string[] {
  if (outcome.trouble !== undefined) return [`does not run with the starter: ${oneLine(outcome.trouble.message)}`];
  return outcome.tests.flatMap(({ title, passed, message = '' }) => {
    if (passed) return [`passes the test “${title}” with empty gaps`];
    if (todos.some((todo) => message.includes(todo))) return [];
    return [`fails the test “${title}” with ${JSON.stringify(oneLine(message))}, not with a TODO of its step`];
  });
}

/** In a step with several gaps, a test may declare only those. `outcome` is the starter's, so all fail. */
export function judgeDeclarations(outcome: StepOutcome, gaps: readonly string[]): string[] {
  if (gaps.length < 2) return [];
  return outcome.tests
    .filter(({ passed, exercises = [] }) => !passed && exercises.some((name) => !gaps.includes(name)))
    .map(({ title }) => `has the test “${title}”, which needs exercises(…) above it with some of: ${gaps.join(', ')}`);
}

/** A solution with one gap left open: that gap, and nothing else, makes tests fail. */
export function judgeGap(outcome: StepOutcome, todo: string): string[] {
  if (outcome.trouble !== undefined) return [`does not run with the gap ${JSON.stringify(todo)} open: ${oneLine(outcome.trouble.message)}`];
  const failed = outcome.tests.filter((test) => !test.passed);
  if (failed.length === 0) return [`passes every test with the gap ${JSON.stringify(todo)} open`];
  return failed
    .filter(({ message = '' }) => !message.includes(todo))
    .map(({ title }) => `with the gap ${JSON.stringify(todo)} open, fails the test “${title}” without reporting its TODO`);
}

/**
 * A right solution: passes what is required, and the further tasks if it claims them. If it does not,
 * it passes none of them: what passes before anything is done for it would be counted as done.
 */
export function judgeRight(outcome: StepOutcome, further: boolean): string[] {
  if (outcome.trouble !== undefined) return [`does not run: ${oneLine(outcome.trouble.message)}`];
  const failed = outcome.tests.filter((test) => !test.passed && (further || !test.further));
  const unearned = further ? [] : outcome.tests.filter((test) => test.passed && test.further);
  if (failed.length === 0 && isDone(outcome)) return unearned.map(({ title }) => `passes the bonus test “${title}” without claiming the bonus tasks`);
  if (failed.length === 0) return ['ran no tests'];
  return failed.map((test) => `fails the test “${test.title}”: ${oneLine(test.message)}`);
}

/** What a learner with this mistake would see: the first failure of a required test, or of a further task. */
export function seenFailure(outcome: StepOutcome): TestOutcome | undefined {
  return firstFailure(outcome) ?? outcome.tests.find((test) => !test.passed);
}

/** A wrong solution: a test catches it, in words that a learner can use. `reads` is what they would read, line by line. */
export function judgeMistake(mistake: Mistake, outcome: StepOutcome, reads: readonly string[]): string[] {
  if (outcome.trouble !== undefined) return [`does not run: ${oneLine(outcome.trouble.message)}`];
  const seen = seenFailure(outcome);
  if (seen === undefined) return [`is not caught: all ${outcome.tests.length} tests pass`];
  return [...compareReads(mistake, reads, outcome.step), ...messageProblems(seen).map((problem) => `is caught by “${seen.title}”, but the message ${problem}`)];
}

function compareReads({ reads }: Mistake, now: readonly string[], step: number): string[] {
  const command = `${regenerateCommand('messages')} ${step}`;
  if (reads === undefined) return [`has no recorded message; run ${command} and review the result`];
  const line = now.findIndex((text, i) => text !== reads.lines[i]);
  if (line === -1 && reads.lines.length === now.length) return [];
  const at = line === -1 ? now.length : line;
  const quoted = (text = ''): string => JSON.stringify(text.trim());
  return [`has a different message: it was ${quoted(reads.lines[at])} and is now ${quoted(now[at])}; if that is intended, run ${command}`];
}

function oneLine(text = ''): string {
  return text.replace(/\s+/g, ' ').trim();
}
