import { namedGaps } from '../content/gap-functions.ts';
import type { Place } from '../source/stack-location.ts';
import { isOwnTest } from '../source/test-names.ts';

/** A language mistake or a compiler error. It is advice, and never affects a test result or a score. */
export interface Problem {
  /**
   * A `mistake` does something other than what it seems to, and its message has the fix. A `type` error may or may not
   * matter at run time. A missing `annotation` does not.
   */
  readonly kind: 'mistake' | 'syntax' | 'type' | 'annotation';
  /** From the workshop's root, with slashes. */
  readonly file: string;
  readonly line: number;
  /** Code is in backticks. */
  readonly message: string;
  /** The code cannot do what its author meant, so a failure's reason about the protocol would mislead. */
  readonly replacesReason?: boolean;
}

/** What the learner is working on. */
export interface Focus {
  readonly file: string;
  readonly source: string;
  /** The name of the current gap's function. */
  readonly gap: string | undefined;
}

/** A learner's own tests are not checked. */
export function isStepCode(file: string): boolean {
  return /^steps\/.+(?<!\.d)\.ts$/.test(file) && !isOwnTest(file);
}

/** Whether the problem is in the step's file or a helper beside it, as opposed to an earlier step. */
export function isInStep({ file }: Problem, focus: Pick<Focus, 'file'>): boolean {
  return file.startsWith(focus.file.slice(0, focus.file.lastIndexOf('/') + 1));
}

/** Sorts problems by how likely they are to explain the current failure. */
export function byRelevance<P extends Problem>(problems: readonly P[], focus: Focus): P[] {
  const criteria: ((problem: Problem) => boolean)[] = [
    (problem) => isInStep(problem, focus),
    ({ kind }) => kind === 'mistake',
    ({ replacesReason }) => replacesReason === true,
    inGap(focus),
    ({ kind }) => kind !== 'annotation',
  ];
  return problems.toSorted((a, b) => {
    const decisive = criteria.find((holds) => holds(a) !== holds(b));
    if (decisive === undefined) return 0;
    return decisive(a) ? -1 : 1;
  });
}

function inGap(focus: Focus): (problem: Problem) => boolean {
  // A gap's function begins two lines above its code, and a missing return is reported there.
  const gap = namedGaps(focus.source).find(({ name }) => name === focus.gap);
  return ({ file, line }) =>
    gap !== undefined && file === focus.file && line >= gap.from - 2 && line < gap.from + gap.lines.length;
}

/** What is known about the failure that the problems may explain. */
export interface Symptom {
  readonly hasThrown?: boolean | undefined;
  /** The line that threw, unless another gap is at fault. */
  readonly place?: Place | undefined;
}

export function isAtCrash({ file, line }: Problem, symptom: Symptom | undefined): boolean {
  const { place } = symptom ?? {};
  return [place, place?.caller, ...(place?.through ?? [])].some((each) => each?.file === file && each.line === line);
}

/** Whether a problem has no effect at run time, and is outside the gap that the learner is working on. */
export function isDistraction(problem: Problem, focus: Focus): boolean {
  return problem.kind === 'annotation' && !inGap(focus)(problem);
}

/** The one problem to lead with: a language mistake, or else a type error that explains a crash. */
export function findLanguageCause(problems: readonly Problem[], focus: Focus, symptom?: Symptom): Problem | undefined {
  if (problems.length === 0) return undefined;
  const own = byRelevance(problems, focus).filter((problem) => isInStep(problem, focus));
  const hasCrashed = (problem: Problem): boolean => isAtCrash(problem, symptom);
  const mistakes = own.filter(({ kind }) => kind === 'mistake');
  const errors = own.filter(({ kind }) => kind === 'type');
  const inFaultyGap =
    symptom?.hasThrown === true && symptom.place === undefined ? errors.find(inGap(focus)) : undefined;
  const cause = mistakes.find(hasCrashed) ?? mistakes[0] ?? errors.find(hasCrashed) ?? inFaultyGap;
  if (cause === undefined) return undefined;
  return { ...cause, replacesReason: cause.replacesReason === true || hasCrashed(cause) || inGap(focus)(cause) };
}

/** Whether a problem is the cause, or only says it again: on the same line, or in the same words. */
export function isPartOf(problem: Problem, cause: Problem | undefined): boolean {
  return problem.file === cause?.file && (problem.line === cause.line || problem.message === cause.message);
}

/** `line 18` in the step's own file, and a path elsewhere. */
export function placeOf({ file, line }: Problem, focus: Pick<Focus, 'file'>): string {
  return file === focus.file ? `line ${line}` : `${file}:${line}`;
}

/** All that a passing step says about its problems. */
export function summarize(problems: readonly Problem[]): string {
  const noun = problems.some(({ kind }) => kind === 'mistake') ? 'warning' : 'type error';
  return problems.length === 1
    ? `1 ${noun} does not affect the result`
    : `${problems.length} ${noun}s do not affect the result`;
}
