/** What a learner has built by the end of the course, and which optional steps are left. Both editions present it. */
import { ALL_STEPS, APPLICATIONS_STEP, labelOf, type Step } from '../../course/content/steps.ts';
import { isFinished, type Standing } from './standing.ts';

/** The exit code with which a cluster that watch mode has started asks it to open step 10. */
export const OPEN_APPLICATIONS = 110;

/** `standings` has one entry for each step. A step that was caught up is not the learner's work. */
export function describeWork(standings: readonly Standing[]): string {
  const built = ALL_STEPS.filter((_, index) => standings[index] === 'done');
  if (built.length === 0) return 'This step passes, on the reference solutions.';
  return `You built ${new Intl.ListFormat('en').format(built.map((step) => step.builds ?? step.title.toLowerCase()))}.`;
}

/** Step 10 comes first, because it answers the lost write that the cluster ends on. */
export function openOptionalSteps(standings: readonly Standing[]): Step[] {
  const open = ALL_STEPS.filter(({ optional }, index) => optional === true && !isFinished(standings[index]!));
  return open.sort((a, b) => Number(b === APPLICATIONS_STEP) - Number(a === APPLICATIONS_STEP));
}

export function describeOffer(step: Step): string {
  const goal = step === APPLICATIONS_STEP ? 'count likes without losing any' : step.title.toLowerCase();
  return `step ${labelOf(step.number)}: ${goal}`;
}
