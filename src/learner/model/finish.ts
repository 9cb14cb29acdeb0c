/** The summary after the core course, and the page that ends the whole one. Both editions present them. */
import { ALL_STEPS, APPLICATIONS_STEP, CHALLENGE, nextStep, STEPS, type Step } from '../../course/content/steps.ts';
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

/** `takeaways` has one entry for each step. */
export function summaryAfter(step: Step, takeaways: readonly (Takeaway | undefined)[]): Summary {
  const ideaOf = ({ number, builds, title }: Step): string => takeaways[number - 1]?.headline ?? builds ?? title;
  return {
    title: 'The core course is complete. Together, these ideas make a gossip protocol:',
    ideas: ALL_STEPS.slice(0, step.number).map(ideaOf),
    limit: FALSE_POSITIVES,
    next: offerOf(nextStep(step)!),
  };
}

/** `standings` has one entry for each step. A step that was caught up is not the learner's work. */
export function finishOf(standings: readonly Standing[]): Finish {
  const own = STEPS.filter((_, index) => standings[index] === 'done').length;
  const share = own === STEPS.length ? `all ${own}` : `${own} of its ${STEPS.length}`;
  return {
    title: `This is your cluster. You wrote ${share} steps.`,
    limit: 'Gossip suits data that may be briefly stale. Locks and balances need consensus.',
    offers: openOptionalSteps(standings).map(offerOf),
  };
}

/** Step 10 comes first, because it answers the lost write that the cluster ends on. */
function openOptionalSteps(standings: readonly Standing[]): Step[] {
  const open = ALL_STEPS.filter(({ optional }, index) => optional === true && !isFinished(standings[index]!));
  return open.sort((a, b) => Number(b === APPLICATIONS_STEP) - Number(a === APPLICATIONS_STEP));
}

function offerOf(step: Step): Offer {
  if (step === APPLICATIONS_STEP) return { step, goal: 'count likes without losing any' };
  if (step === CHALLENGE) return { step, goal: 'design your own protocol' };
  return { step, goal: step.optional === true ? step.title : `add ${step.title.toLowerCase()}` };
}
