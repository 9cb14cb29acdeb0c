/** The steps of this course, and how they relate. */
import type { Feature } from '../../recording/recording.ts';
import { DECLARED_STEPS } from '../declarations/declared-course.ts';
import { kindOf, type Step } from './step.ts';

/**
 * The course's steps in its order, and then the workshop's steps that it leaves out. Whatever keeps a learner's work
 * covers all of them. An array with one entry for each step has this order; see {@link indexOfStep}.
 */
export const ALL_STEPS: readonly Step[] = DECLARED_STEPS;

/** The steps that are shown and can be graded. */
export const COURSE_STEPS: readonly Step[] = ALL_STEPS.filter(({ isLeftOut }) => isLeftOut !== true);

/** The steps that every learner does. They are graded by default. */
export const REQUIRED_STEPS: readonly Step[] = COURSE_STEPS.filter(({ optional }) => optional !== true);

export const FIRST_STEP: Step = REQUIRED_STEPS[0]!;

/** An instructor's own step may have the same kind or features as one of these, and does not replace it. */
function workshopStep(matches: (step: Step) => boolean): Step {
  return ALL_STEPS.find((step) => step.isOwn !== true && matches(step))!;
}

/** The step whose nodes run as real processes. */
export const CLUSTER_STEP: Step = workshopStep((step) => kindOf(step).hasRuntime);

/** The step that `scorecard` measures. */
export const CHALLENGE: Step = workshopStep((step) => kindOf(step).hasLevels);

export const APPLICATIONS_STEP: Step = workshopStep((step) => kindOf(step).hasApplications);

/** The first step that has a mechanism. */
export function stepWith(feature: Feature): Step {
  return workshopStep(({ features }) => features?.includes(feature) === true);
}

/** The step whose nodes replicate the data of applications, and run the incidents. */
export const STORE_STEP: Step = stepWith('sync');

/** The steps that make up the protocol which `cluster`, `room` and the take-home library run. */
export const STEPS: readonly Step[] = [...dependenciesOf(CLUSTER_STEP), CLUSTER_STEP];

/** The steps that a slide can simulate. It cannot give each node a private copy of the modules. */
export const DECK_STEPS: readonly Step[] = ALL_STEPS.filter((step) => !kindOf(step).isIsolated);

/** What a course offers besides its steps depends on how much of the protocol they build. */
export const OFFERS = {
  finale: isInCourse(STORE_STEP.number),
  incidents: isInCourse(STORE_STEP.number),
  library: isInCourse(CLUSTER_STEP.number),
} as const;

/** The challenge's first levels need no earlier step. They are a milestone, with this run of `play`. */
export const WHOLE_NODE = {
  levels: 3,
  get run(): string {
    return `${CHALLENGE.number} --write 0=a@1 --loss 0.3 --partition 8@1-10 --restart 3@18 --rounds 78`;
  },
} as const;

/** The place of the step with this number in {@link ALL_STEPS}, or -1. */
export function indexOfStep(number: number): number {
  return ALL_STEPS.findIndex((step) => step.number === number);
}

export function findStep(number: number): Step | undefined {
  return ALL_STEPS[indexOfStep(number)];
}

/** For a number that is known to be a step's. */
export function stepAt(number: number): Step {
  return findStep(number)!;
}

export function isInCourse(number: number): boolean {
  return COURSE_STEPS.some((step) => step.number === number);
}

/** Whether the step numbered `earlier` comes before the one numbered `later`. */
export function isBefore(earlier: number, later: number): boolean {
  return findStep(earlier) !== undefined && indexOfStep(earlier) < indexOfStep(later);
}

export function stepsBefore({ number }: Step): readonly Step[] {
  return ALL_STEPS.slice(0, indexOfStep(number));
}

/** The steps whose code this step's starter imports. Only these can be the cause of its failure. */
export function dependenciesOf({ imports }: Step): readonly Step[] {
  return ALL_STEPS.filter(({ number }) => imports.includes(number));
}

/** The steps whose code a run of this step loads, ending with itself. */
export function stepsRunBy(step: Step): readonly Step[] {
  const store = kindOf(step).hasApplications ? stepsRunBy(STORE_STEP) : [];
  return [...new Set([...store, ...dependenciesOf(step), stepAt(step.number)])];
}

/** The steps that a learner does before this one. Applications need nothing beyond their store. */
export function prerequisitesOf(step: Step): readonly Step[] {
  const isEnoughToRun = kindOf(step).hasApplications || step.isLeftOut === true;
  const earlier = isEnoughToRun ? [] : REQUIRED_STEPS;
  const needed = stepsRunBy(step);
  return stepsBefore(step).filter((each) => earlier.includes(each) || needed.includes(each));
}

/** The required step that follows this one, if any. */
export function nextStep(step: Step): Step | undefined {
  return REQUIRED_STEPS.find(({ number }) => isBefore(step.number, number));
}

export function hasFeature(step: number, feature: Feature): boolean {
  return findStep(step)?.features?.includes(feature) === true;
}
