import { APPLICATIONS_STEP } from '../../../src/course/content/course-steps.ts';
import { exportsOf } from '../../../src/course/content/step.ts';
import { required, type StepOutcome, type TestOutcome } from '../../../src/runner/tests/outcome.ts';

export interface Applications {
  /** A class stops after the counter, so the others may be unwritten. */
  readonly isExported: boolean;
  /** The names of the functions that are unwritten or fail. */
  readonly unfinished: readonly string[];
  /** The first failing test of each that is written. */
  readonly failures: readonly TestOutcome[];
}

/** What a run of step 10's tests says about exporting the learner's own code. */
export function judgeApplications(outcome: StepOutcome): Applications {
  const names = exportsOf(APPLICATIONS_STEP);
  // The reference stands in for open gaps during a test run, so their tests say nothing about the learner's code.
  const isOpen = (name: string): boolean => outcome.gaps?.open.some((gap) => gap.name === name) === true;
  const written = outcome.trouble === undefined ? names.filter((name) => !isOpen(name)) : [];
  const failureOf = (name: string): TestOutcome | undefined =>
    required(outcome).find(({ passed, exercises }) => !passed && (exercises?.includes(name) ?? true));
  const unfinished = names.filter((name) => !written.includes(name) || failureOf(name) !== undefined);
  const failures = [...new Set(written.flatMap((name) => failureOf(name) ?? []))];
  return { isExported: !unfinished.includes('createCounter'), unfinished, failures };
}
