/**
 * Judges a step's file: which version of it to test, whether the step is done, and which cause to report. Runners
 * supply only test results. Nothing here does I/O, so the terminal, the browser edition and the grader share it.
 */
import { mentions } from '../../course/content/code-outline.ts';
import { adviceOnTodo, readGaps, replaceGaps, type GapState } from '../../course/content/gap-state.ts';
import { markerProblems } from '../../course/content/gaps.ts';
import { findPastedCode } from '../../course/content/pasted-code.ts';
import { blankText } from '../../course/content/without-comments.ts';
import { exportedNames } from '../../course/source/imports.ts';
import type { PartialStep } from '../../course/source/partial-step.ts';
import { memoize } from '../../platform/text/memoize.ts';
import { holds, isWaiting, required, type StepOutcome, type TestOutcome, type Trouble } from './outcome.ts';

export interface StepFile {
  readonly step: number;
  /** As the learner knows it, such as `steps/03-merge/merge.ts`. */
  readonly path: string;
  readonly source: string;
  /** The solution or the starter, which tells provided code from the learner's. */
  readonly given: string;
  /** The names that the tests import from it. */
  readonly exports: readonly string[];
  /** A file without open gaps to fill is tested as written. */
  readonly partial?: PartialStep | undefined;
  /** A cause outside the file, such as work that was saved under another name. */
  readonly otherCause?: Trouble | undefined;
  /** Why code that passes its tests could not be played or exported. */
  readonly findObjection?: () => Trouble | undefined;
}

/** Results that arrive while other tests are still running. They lack the output, and the line that threw. */
export interface EarlyResults {
  readonly onFailure?: (test: TestOutcome) => void;
  /** All required tests have passed. */
  readonly onPass?: (outcome: StepOutcome) => void;
  /** Replaces `onFailure` for the TODO of an open gap. The provisional outcome names the gap to write next. */
  readonly onTodo?: (outcome: StepOutcome) => void;
}

/** Runs the tests on `filled`, or else on the file as it is written. */
type Runner = (filled: string | undefined, early: EarlyResults) => Promise<StepOutcome>;

const ASYNC_CODE = /\bawait\s+[\w(]|\.then\(|\bnew Promise\b|\bqueueMicrotask\(/;

export async function judgeFile(file: StepFile, run: Runner, early: EarlyResults = {}): Promise<StepOutcome> {
  const { step, source, given, partial } = file;
  const gaps = readGaps(source, given);
  const filled = filledSource(partial);
  const findObjection = memoize(() => file.findObjection?.());
  let outcome = await run(filled, {
    onPass(passed) {
      if (findObjection() === undefined) early.onPass?.(withOpenGaps(passed, file));
    },
    onFailure(test) {
      // The complete result names the cause, which is more useful than its symptom.
      if (findCause(file) !== undefined) return;
      if (isWaiting(partial, test)) early.onTodo?.(withOpenGaps({ step, tests: [test], printed: '' }, file));
      else early.onFailure?.(withTodoAdvice(test, gaps));
    },
  });
  let asWritten = filled === undefined ? outcome : undefined;
  if (asWritten === undefined && mayQuoteReference(outcome, file)) {
    asWritten = await run(undefined, {});
    outcome = asWritten;
  }
  if (holds(outcome) && mayBypassOpenGaps(file)) asWritten ??= await run(undefined, {});
  outcome = asWritten !== undefined && holds(asWritten) ? asWritten : withOpenGaps(outcome, file);

  const hasFailed = outcome.trouble !== undefined || required(outcome).some((test) => !test.passed && !test.skipped);
  const cause = hasFailed ? findCause(file, outcome.trouble) : findObjection();
  const pasted = hasFailed || outcome.gaps !== undefined ? findPastedCode(source, given) : undefined;
  // Pasted code may bring its own markers, which its advice covers.
  const problems = pasted === undefined ? markerProblems(source) : [pasted.message];
  const warnings = [...problems.filter((text) => text !== cause?.message), ...(outcome.warnings ?? [])];
  return {
    ...outcome,
    tests: outcome.tests.map((test) => withTodoAdvice(test, gaps)),
    trouble: cause ?? outcome.trouble,
    warnings: warnings.length > 0 ? warnings : undefined,
  };
}

/** Once one gap is written, the reference solution fills the others, so that it can be tested. */
export function filledSource(partial: PartialStep | undefined): string | undefined {
  const canFill = partial !== undefined && partial.open.length < partial.gaps.length && !partial.open[0]?.isWithheld;
  return canFill ? partial.completed : undefined;
}

/** What explains a failed run better than its own message. `trouble` is why the tests did not finish, if so. */
export function findCause(file: StepFile, trouble?: Pick<Trouble, 'place'>): Trouble | undefined {
  const { path, source, given, exports, otherCause } = file;
  const pasted = findPastedCode(source, given);
  const isPasteAtFault = pasted?.kind !== 'unused' && (trouble === undefined || trouble.place?.file === path);
  if (pasted && isPasteAtFault) {
    return { message: pasted.message, place: { file: path, line: pasted.line }, isPasted: true };
  }
  if (trouble !== undefined) return undefined;

  const exported = exportedNames(source) ?? exports;
  const missing = exports.find((name) => !exported.includes(name));
  if (missing !== undefined) {
    return { message: `${path} must export a function named ${missing}, because the tests call it.`, reset: true };
  }
  const line =
    blankText(source)
      .split('\n')
      .findIndex((text) => ASYNC_CODE.test(text)) + 1;
  if (line === 0) return otherCause;
  const message =
    'Your code uses a promise, but the tests are synchronous.\n' +
    'Remove `await` and `.then`. To do something later, pass a callback to `this.world.after` ' +
    'in step 08, or return a timer effect in earlier steps.';
  return { message, place: { file: path, line }, promise: true };
}

export function withTodoAdvice<T extends Pick<TestOutcome, 'message' | 'failure'>>(
  test: T,
  gaps: readonly GapState[],
): T {
  const advice = test.failure?.kind === 'todo' ? adviceOnTodo(test.failure.text, gaps) : undefined;
  return advice === undefined ? test : { ...test, explanation: undefined, message: `${test.message}\n${advice}` };
}

/** Whether a syntax error may be in code that was filled in. Only an excerpt of a written line rules that out. */
function mayQuoteReference({ trouble }: StepOutcome, { partial }: StepFile): boolean {
  if (trouble?.isSyntax !== true) return false;
  const { place, excerpt } = trouble;
  return (
    place === undefined || excerpt === undefined || excerpt.text !== partial!.completed.split('\n')[place.line - 1]
  );
}

/** A step is done if nothing reaches its TODOs. Finding out takes a second run, which this avoids in the usual case. */
function mayBypassOpenGaps({ source, given, partial }: StepFile): boolean {
  if (partial === undefined) return false;
  const outsideGaps = (text: string): string =>
    blankText(replaceGaps(text, readGaps(text, given))).replace(/\s+/g, ' ');
  const provided = outsideGaps(given);
  const isUsed = (name: string): boolean =>
    mentions(provided, name) > 1 || exportedNames(given)?.includes(name) === true;
  return (
    partial.open.length === 1 || outsideGaps(source) !== provided || !partial.open.some(({ name }) => isUsed(name))
  );
}

/** Drops the bonus tests, which the reference would pass for the learner, and locations in hidden code. */
function withOpenGaps(outcome: StepOutcome, { path, partial }: StepFile): StepOutcome {
  if (partial === undefined) return outcome;
  const { gaps, open } = partial;
  const tests = required(outcome).map((test): TestOutcome => {
    const filled = open.find(({ line }) => test.place?.file === path && line === test.place.line);
    if (filled === undefined || filled.isWithheld || isWaiting(partial, test)) return test;
    return { ...test, place: undefined, inReference: filled.name };
  });
  return { ...outcome, tests, gaps: { gaps, open } };
}
