/** The summary after the core course, and the page that ends the whole one. Both editions present them. */
import { ALL_STEPS, APPLICATIONS_STEP, CHALLENGE, nextStep, STEPS, type Step } from '../../course/content/steps.ts';
import type { Takeaway } from '../../course/content/takeaways.ts';
import { isFinished, type Standing } from './standing.ts';

/** The exit code with which a cluster that watch mode has started asks it to open step 10. */
export const OPEN_APPLICATIONS = 110;

const FALSE_POSITIVES = 'Still broken: a node that is only slow is declared dead.';

export interface Summary {
  readonly title: string;
  /** The headlines of the steps' takeaways. */
  readonly ideas: readonly string[];
  /** What the protocol still cannot do. */
  readonly limit: string;
  /** The first one fixes `limit`. */
  readonly offers: readonly Offer[];
}

export interface Offer {
  readonly step: Step;
  /** What the learner will do there, such as `add suspicion`. */
  readonly goal: string;
  /** The same in a word or two. */
  readonly topic: string;
}

export interface Finish {
  readonly title: string;
  readonly limit: string;
  readonly offers: readonly Offer[];
}

/** `standings` and `takeaways` have one entry for each step. */
export function summaryAfter(
  step: Step,
  standings: readonly Standing[],
  takeaways: readonly (Takeaway | undefined)[],
): Summary {
  const ideaOf = ({ number, builds, title }: Step): string => takeaways[number - 1]?.headline ?? builds ?? title;
  const offers = openOptionalSteps(standings).map(offerOf);
  const inOrder = offerOf(nextStep(step)!);
  const wholeNode = offers.filter((offer) => offer.step === CHALLENGE);
  return {
    title: 'The core course is complete. Together, these ideas make a gossip protocol:',
    ideas: ALL_STEPS.slice(0, step.number).map(ideaOf),
    limit: FALSE_POSITIVES,
    offers: [...new Set([inOrder, ...wholeNode, ...offers])],
  };
}

/** `standings` has one entry for each step. A step that was caught up is not the learner's work. */
export function finishOf(standings: readonly Standing[]): Finish {
  const own = STEPS.filter((_, index) => standings[index] === 'done').length;
  const share = own === STEPS.length ? `all ${own}` : `${own} of its ${STEPS.length}`;
  return {
    title: `This is your cluster. You wrote ${share} steps.`,
    limit: 'Gossip suits data that may be briefly stale. Locks and balances need consensus.',
    offers: openOptionalSteps(standings).map((step) =>
      step === CHALLENGE ? { step, goal: 'pass all five levels', topic: 'your own design' } : offerOf(step),
    ),
  };
}

/** Step 10 comes first, because it answers the lost write that the cluster ends on. */
function openOptionalSteps(standings: readonly Standing[]): Step[] {
  const open = ALL_STEPS.filter(({ optional }, index) => optional === true && !isFinished(standings[index]!));
  return open.sort((a, b) => Number(b === APPLICATIONS_STEP) - Number(a === APPLICATIONS_STEP));
}

function offerOf(step: Step): Offer {
  if (step === APPLICATIONS_STEP) return { step, goal: 'count likes without losing any', topic: 'counting likes' };
  if (step === CHALLENGE) return { step, goal: 'write a whole node, in a dozen lines', topic: 'a whole node' };
  const topic = step.title.toLowerCase();
  return { step, goal: step.optional === true ? `try "${step.title}"` : `add ${topic}`, topic };
}
