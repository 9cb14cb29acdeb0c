import { resolve } from 'node:path';
import { indexOfStep, isBefore } from '../../course/content/course-steps.ts';
import { labelOf, type Step } from '../../course/content/step.ts';
import { isDone, required, type StepOutcome } from '../../runner/tests/outcome.ts';
import { createTestProcess } from '../../runner/quick/run-quickly.ts';
import { TestRunner, type SecondOpinion } from '../../runner/tests/runner.ts';
import { tellBusy } from '../../terminal/progress.ts';
import { standingOf, type Written } from '../model/standing.ts';
import { activeSteps } from './written-files.ts';
import { rootCause } from '../../course/source/diagnosis.ts';
import { insteadOf, findStrayCopy } from '../../course/source/misplaced-files.ts';

/** The score of a step that does not load. */
export const DOES_NOT_RUN = -1;
/** The least score of a step that is done. No step has this many tests. */
export const DONE = 1000;
/** The score of a step that passes its further tasks too. */
export const PERFECT = Number.POSITIVE_INFINITY;

/** How far a step is, as a number, so that two versions of it can be compared. */
function scoreOf(outcome: StepOutcome): number {
  const { tests, trouble } = outcome;
  if (isDone(outcome)) {
    return tests.every(({ passed }) => passed) ? PERFECT : DONE + tests.filter(({ passed }) => passed).length;
  }
  const count = required(outcome).filter(({ passed }) => passed).length;
  return count === 0 && trouble !== undefined && !trouble.stopped ? DOES_NOT_RUN : count;
}

/** Runs the tests of these steps once, one step after the other. */
export async function* testSteps(root: string, code: string, steps: readonly Step[], secondOpinion?: SecondOpinion): AsyncGenerator<readonly [Step, StepOutcome]> {
  const warm = createTestProcess();
  const runner = await TestRunner.open({ root, code, secondOpinion, isQuick: true, warm });
  try {
    for (const step of steps) yield [step, await runner.run(step, { onBusy: tellBusy })];
  } finally {
    warm.close();
    await runner.close();
  }
}

/** How far a step is, in words, and what its tests said, if there was something to test. */
export interface Far {
  readonly step: Step;
  readonly far: string;
  /** `done` with the learner's own code, `blocked` by an earlier step, or `broken` so that its tests cannot run. */
  readonly status?: 'done' | 'blocked' | 'broken';
  readonly outcome?: StepOutcome;
}

/** Looks at all steps. Those that nobody has begun are not tested: all that it would say is that they are not begun. */
export async function* lookThrough(root: string, code: string, files: readonly Written[], secondOpinion?: SecondOpinion, known?: ReadonlyMap<number, { readonly summary: string }>, steps: readonly Step[] = activeSteps(files)): AsyncGenerator<Far> {
  const isBegun = ({ number }: Step): boolean => !['starter', 'missing'].includes(files[indexOfStep(number)]!.file);
  const tested = testSteps(root, code, steps.filter((step) => isBegun(step) && !known?.has(step.number)), secondOpinion);
  try {
    for (const step of steps) {
      const written = files[indexOfStep(step.number)]!;
      const reused = known?.get(step.number);
      if (isBegun(step) && reused !== undefined) yield { step, far: reused.summary, status: reused.summary === 'done' ? 'done' : undefined };
      else if (isBegun(step)) {
        const [, outcome] = (await tested.next()).value as readonly [Step, StepOutcome];
        yield { step, ...howFar(step, written, outcome), outcome };
      } else yield { step, far: tellUntested(resolve(root, code), step, written) };
    }
  } finally {
    await tested.return(undefined);
  }
}

function tellUntested(folder: string, step: Step, { file }: Written): string {
  const beside = findStrayCopy(folder, step);
  if (file !== 'missing') return beside === undefined ? 'not started' : `started in ${beside}`;
  const instead = insteadOf(folder, step);
  return instead === undefined ? 'missing' : `found only ${instead}`;
}

/** What was seen is true, whatever was remembered of those files. */
export function howFar(step: Step, written: Written, outcome: StepOutcome): Pick<Far, 'far' | 'status'> {
  const { gaps, trouble } = outcome;
  if (trouble?.inStep !== undefined && isBefore(trouble.inStep, step.number)) return { far: `waits for step ${labelOf(trouble.inStep)}`, status: 'blocked' };
  const cause = trouble?.diagnosis && rootCause(trouble.diagnosis);
  if (cause?.kind === 'merge-conflict') return { far: 'git conflict' };
  if (cause?.kind === 'utf-16' && cause.role !== 'test') return { far: 'saved in UTF-16' };
  if (trouble?.promise) return { far: 'uses a promise' };
  if (trouble?.inGrader) return { far: 'fails in the grader' };
  if (trouble !== undefined && outcome.tests.length === 0) return { far: 'does not run', status: 'broken' };
  if (gaps !== undefined && gaps.open.length > 0) return { far: `${gaps.gaps.length - gaps.open.length} of ${gaps.gaps.length} written` };
  const needed = required(outcome);
  const passed = needed.filter((test) => test.passed).length;
  if (isDone(outcome)) {
    const standing = standingOf(written, { of: written.fingerprint, passed: true });
    return { far: standing, status: standing === 'done' ? 'done' : undefined };
  }
  const failure = needed.find((test) => !test.passed)?.failure;
  if (failure?.kind === 'todo' && isBefore(failure.step, step.number)) return { far: `waits for step ${labelOf(failure.step)}`, status: 'blocked' };
  if (trouble !== undefined) return { far: 'does not run', status: 'broken' };
  return { far: `${passed} of ${needed.length} tests pass` };
}

/** `03  Merge               5 of 9 tests pass`. */
export function rowOf(step: Step, far: string): string {
  return `${String(step.number).padStart(2, '0')}  ${step.title.padEnd(18)}  ${far}`;
}

/** The score of a step with the code of a folder. */
export async function passingIn(root: string, code: string, step: Step): Promise<number> {
  let score = 0;
  for await (const [, outcome] of testSteps(root, code, [step])) score = scoreOf(outcome);
  return score;
}
