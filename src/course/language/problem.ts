import { namedGaps } from '../content/gap-functions.ts';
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
  // A gap's function begins two lines above its code, and a missing return is reported there.
  const gap = namedGaps(focus.source).find(({ name }) => name === focus.gap);
  const isInGap = ({ file, line }: Problem): boolean =>
    gap !== undefined && file === focus.file && line >= gap.from - 2 && line < gap.from + gap.lines.length;
  const criteria: ((problem: Problem) => boolean)[] = [
    (problem) => isInStep(problem, focus),
    ({ kind }) => kind === 'mistake',
    ({ replacesReason }) => replacesReason === true,
    isInGap,
    ({ kind }) => kind !== 'annotation',
  ];
  return problems.toSorted((a, b) => {
    const decisive = criteria.find((holds) => holds(a) !== holds(b));
    if (decisive === undefined) return 0;
    return decisive(a) ? -1 : 1;
  });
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
