/** Whose code a figure about the whole protocol comes from. */
import { indexOfStep, stepsRunBy } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import type { Whereabouts } from './course-map.ts';

export interface MeasuredCode {
  /** The learner's code cannot run yet, so the reference solution takes its place. */
  readonly isReference: boolean;
  /** Completes "measured on". */
  readonly name: string;
  /** Changes with the code that runs. */
  readonly id: string;
}

export function measuredCode(learner: Pick<Whereabouts, 'standings' | 'files'>, step: Step): MeasuredCode {
  const [standings, files] = [learner.standings(), learner.files()];
  const indexes = stepsRunBy(step).map(({ number }) => indexOfStep(number));
  if (indexes.some((index) => standings[index] === 'open')) {
    return { isReference: true, name: 'the reference solution', id: 'reference' };
  }
  const id = files[indexOfStep(step.number)]!.codeId();
  if (indexes.every((index) => files[index]!.file === 'reference')) {
    return { isReference: false, name: 'the reference solution', id };
  }
  const hasCaughtUp = indexes.some((index) => standings[index] === 'caught up');
  return { isReference: false, name: hasCaughtUp ? 'your code and the steps that you caught up' : 'your code', id };
}

export function describeWithheld({ number }: Step): string {
  return `This needs working code up to step ${number}, whose solution is not released. Finish those steps first.`;
}
