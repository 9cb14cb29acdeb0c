/** The summary after the core course, and the page that ends the whole one. Both editions present them. */
import {
  APPLICATIONS_STEP,
  CHALLENGE,
  COURSE_STEPS,
  indexOfStep,
  isBefore,
  nextStep,
  OFFERS,
  REQUIRED_STEPS,
} from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import type { Takeaway } from '../../course/content/takeaways.ts';
import { isFinished, type Standing } from './standing.ts';

const FALSE_POSITIVES = 'Still broken: a node that is only slow is declared dead.';

export interface Summary {
  readonly title: string;
  /** The headlines of the steps' takeaways. */
  readonly ideas: readonly string[];
  /** What the protocol still cannot do. */
  readonly limit: string;
  /** The step that fixes `limit`. */
  readonly next: Offer;
}

export interface Offer {
  readonly step: Step;
  /** What the learner will do there, such as `add suspicion`. */
  readonly goal: string;
}

export interface Finish {
  readonly title: string;
  readonly limit: string;
  readonly offers: readonly Offer[];
}

/** The summary ends on false positives, so it needs a next step that reduces them. */
export function hasSummary(step: Step): boolean {
  return step.endsCore === true && nextStep(step)?.improves === 'accused';
}

/** The headlines of the required steps up to `last`. `takeaways` has one entry for each step. */
export function ideasUpTo(last: Step, takeaways: readonly (Takeaway | undefined)[]): string[] {
  const steps = REQUIRED_STEPS.filter(({ number }) => !isBefore(last.number, number));
  return steps.map(({ number, builds, title }) => takeaways[indexOfStep(number)]?.headline ?? builds ?? title);
}

export function summaryAfter(step: Step, takeaways: readonly (Takeaway | undefined)[]): Summary {
  return {
    title: 'The core course is complete. Together, these ideas make a gossip protocol:',
    ideas: ideasUpTo(step, takeaways),
    limit: FALSE_POSITIVES,
    next: offerOf(nextStep(step)!),
  };
}

/** `standings` has one entry for each step. A step that was caught up is not the learner's work. */
export function finishOf(standings: readonly Standing[]): Finish {
  const count = REQUIRED_STEPS.length;
  const own = REQUIRED_STEPS.filter(({ number }) => standings[indexOfStep(number)] === 'done').length;
  const share = own === count ? `all ${own}` : `${own} of its ${count}`;
  const written = count === 1 ? '' : ` You wrote ${share} steps.`;
  return {
    title: `${OFFERS.finale ? 'This is your cluster.' : 'The course is complete.'}${written}`,
    limit: 'Gossip suits data that may be briefly stale. Locks and balances need consensus.',
    offers: openOptionalSteps(standings).map(offerOf),
  };
}

/** Step 10 comes first, because it answers the lost write that the cluster ends on. */
function openOptionalSteps(standings: readonly Standing[]): Step[] {
  const open = COURSE_STEPS.filter(({ optional }, index) => optional === true && !isFinished(standings[index]!));
  return open.sort((a, b) => Number(b === APPLICATIONS_STEP) - Number(a === APPLICATIONS_STEP));
}

function offerOf(step: Step): Offer {
  if (step.number === APPLICATIONS_STEP.number) return { step, goal: 'count likes without losing any' };
  if (step.number === CHALLENGE.number) return { step, goal: 'design your own protocol' };
  return { step, goal: step.optional === true ? step.title : `add ${step.title.toLowerCase()}` };
}
