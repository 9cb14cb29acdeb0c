/** Decides whose code a simulation or an experiment runs. */
import { dependenciesOf } from '../../../src/course/content/course-steps.ts';
import { fileOf, labelOf, type Step } from '../../../src/course/content/step.ts';
import { readPartialStep, isBegun, type PartialStep } from '../../../src/course/source/partial-step.ts';
import { filledSource } from '../../../src/runner/tests/verdict.ts';
import { readText, replaceFile } from './files.ts';
import type { Author } from '../shared/protocol.ts';
import { reportTrusted } from './serve.ts';
import { WORKSHOP } from './files.ts';
import { UsageError } from '../../../src/platform/refusal.ts';

export interface Choice {
  /** The absolute path of the folder to load from. */
  readonly code: string;
  readonly author: Author;
  /** Play the recording of this run, because the solution is not released. */
  readonly isRecorded?: true;
}

/** Runs the reference in place of a step that is not started, so that the learner sees the goal instead of a TODO. */
export function chooseCode(step: Step, requested = 'steps', hasDemo = false): Choice {
  if (requested !== 'steps' && requested !== 'solutions')
    throw new UsageError(`--code ${requested}: expected steps or solutions`);
  if (requested === 'solutions') return reference(step, 'reference', hasDemo);
  trustIfReference(step);
  const partial = fillOpenGaps(step);
  if (partial !== undefined && !isBegun(partial)) return reference(step, 'goal', hasDemo);
  return { code: '/steps', author: partial === undefined ? 'learner' : 'mixed' };
}

/** A learner who has caught up runs the reference solution as their own code. */
export function trustIfReference(step: Step): void {
  const isReference = (each: Step): boolean => readText(`steps/${fileOf(each)}`) === WORKSHOP.solution(each);
  if ([step, ...dependenciesOf(step)].every(isReference)) reportTrusted();
}

export function fillOpenGaps(step: Step): PartialStep | undefined {
  const partial = readPartialStep(WORKSHOP, 'steps', step);
  const filled = filledSource(partial);
  if (filled !== undefined) replaceFile(`steps/${fileOf(step)}`, filled);
  return partial;
}

function reference(step: Step, author: Author, hasDemo: boolean): Choice {
  reportTrusted();
  const missing = [step, ...dependenciesOf(step)].find((each) => WORKSHOP.solution(each) === undefined);
  if (missing === undefined) return { code: '/solutions', author };
  if (hasDemo) return { code: '/solutions', author, isRecorded: true };
  const advice = author === 'goal' ? ', so this runs once you have written the step' : '';
  throw new Error(`The solution to step ${labelOf(missing.number)} is not released${advice}.`);
}
