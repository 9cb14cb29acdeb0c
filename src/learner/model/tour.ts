/** The route through the course for someone who writes no code. It runs the reference, and records no progress. */
import type { Experiment } from '../../course/content/experiments.ts';
import { STORE_STEP, type Step } from '../../course/content/steps.ts';
import type { Walkthrough } from '../../recording/walkthrough.ts';

export interface StepContent extends Step {
  readonly walkthrough: Walkthrough | undefined;
  readonly experiments: readonly Experiment[];
}

type Subject =
  | { readonly kind: 'scene' | 'run' | 'finale' | 'takeaways' }
  | { readonly kind: 'experiment'; readonly experiment: Experiment };

/** One screen of the tour. Its name is unique within its step, and appears in links. */
export type Stop = Subject & { readonly step: number; readonly name: string };

/** The tour ends with the step that completes the protocol. */
export function tourOf(steps: readonly StepContent[]): Stop[] {
  const last = STORE_STEP.number;
  const stops = steps.filter(({ number, optional }) => number <= last && optional !== true).flatMap(stopsIn);
  return [...stops, stopAt(last, 'finale'), stopAt(last, 'takeaways')];
}

/** An unknown name leads to the step's first stop. Undefined if the tour does not visit the step. */
export function findStop(tour: readonly Stop[], step: number, name?: string): Stop | undefined {
  const stops = tour.filter((stop) => stop.step === step);
  return stops.find((stop) => stop.name === name) ?? stops[0];
}

function stopsIn({ number: step, walkthrough, experiments }: StepContent): Stop[] {
  const stops = walkthrough === undefined ? [] : [stopAt(step, 'scene')];
  stops.push(stopAt(step, 'run'));
  for (const [index, experiment] of experiments.entries()) {
    stops.push({ step, name: `experiment-${index + 1}`, kind: 'experiment', experiment });
  }
  return stops;
}

function stopAt(step: number, kind: Exclude<Stop['kind'], 'experiment'>): Stop {
  return { step, name: kind, kind };
}
