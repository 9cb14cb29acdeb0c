/** Decides whether a step is done. Each edition supplies its own files and test results. */
import * as v from 'valibot';
import { dependenciesOf, indexOfStep, REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { isCopyOf } from '../../course/source/starter-origin.ts';
import type { Shape } from '../../platform/schema.ts';

/** `unknown`: the step's tests have not run on the current files. */
export type Standing = 'done' | 'caught up' | 'open' | 'unknown';

/** The state of the files that a step depends on. */
export interface Written {
  /** Changes with the step's file, an earlier step's, a helper, or the step's tests. */
  readonly fingerprint: string;
  readonly file: 'starter' | 'reference' | 'own' | 'missing';
  /** Every file up to this one is exactly the reference, so the tests need not run. */
  readonly allReference: boolean;
  /** The file began as a catch-up, however much of it the learner has rewritten. */
  readonly isCaughtUp: boolean;
  /** The text of the step's file. */
  readonly source: string;
  /** Identifies the code behind a result. See `codeIdOf`. */
  readonly codeId: () => string;
}

/** A test result, with the fingerprint of the files that were tested. */
export const Tested = v.object({ of: v.string(), passed: v.boolean() });
export type Tested = Shape<typeof Tested>;

/** By step number. */
export type Results = Readonly<Record<number, Tested | undefined>>;

export function classifyFile(
  text: string | undefined,
  references: readonly string[],
  starters: readonly string[],
): Written['file'] {
  if (text === undefined) return 'missing';
  if (isCopyOf(text, references)) return 'reference';
  return starters.includes(text) ? 'starter' : 'own';
}

export function standingOf(written: Written, tested: Tested | undefined): Standing {
  if (written.allReference) return 'caught up';
  if (written.file === 'starter' || written.file === 'missing') return 'open';
  if (tested?.of !== written.fingerprint) return 'unknown';
  if (!tested.passed) return 'open';
  return written.file === 'reference' || written.isCaughtUp ? 'caught up' : 'done';
}

/** The standings of `steps`, in the same order. */
export function standingsOf(
  files: readonly Written[],
  tested: Results,
  steps: readonly Step[] = REQUIRED_STEPS,
  judge = standingOf,
): Standing[] {
  return steps.map(({ number }) => {
    const written = files[indexOfStep(number)];
    return written === undefined ? 'unknown' : judge(written, tested[number]);
  });
}

/** For display: a step that has passed stays finished until it is tested again, as after an earlier step's edit. */
export function lastKnownStanding(written: Written, tested: Tested | undefined): Standing {
  return standingOf(written, tested?.passed === true ? { ...tested, of: written.fingerprint } : tested);
}

export function isFinished(standing: Standing): boolean {
  return standing === 'done' || standing === 'caught up';
}

/** The first step that `step` builds on, and that is known not to pass. */
export function unfinishedDependency(step: Step, files: readonly Written[], tested: Results): Step | undefined {
  const earlier = dependenciesOf(step);
  return earlier[standingsOf(files, tested, earlier).indexOf('open')];
}
