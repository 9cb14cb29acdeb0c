/** Says what a decision's value gained and cost, against the other values whose runs have finished. */
import { describeAverages, type Option, type Trials } from './decision.ts';
import { joinClauses, rounded, wordingOf } from './measure-wording.ts';

export interface TradeOff {
  readonly gain: string | undefined;
  readonly cost: string | undefined;
  /** The choice's own figures that neither of them has. */
  readonly rest: string | undefined;
}

/** The goals, by index, on which the choice differs from a rival in one direction. */
interface Difference {
  readonly rival: Option;
  readonly goals: readonly number[];
}

/** The runs of `choice` must have finished. */
export function tradeOffOf(trials: Trials, choice: Option): TradeOff {
  const rivals = rivalsOf(trials, choice);
  const gains = rivals.map((rival) => ({ rival, goals: betterGoals(trials, choice, rival) })).filter(hasGoals);
  const costs = rivals.map((rival) => ({ rival, goals: betterGoals(trials, rival, choice) })).filter(hasGoals);
  const gain = gains[0];
  // A gain and a cost are easiest to weigh against the same rival.
  const cost = costs.find(({ rival }) => rival === gain?.rival) ?? costs[0];
  const stated = [...(gain?.goals ?? []), ...(cost?.goals ?? [])];
  const rest = [...trials.decision.goals.keys()].filter((goal) => !stated.includes(goal));
  return {
    gain: gain && describe(trials, choice, gain),
    cost: cost && describeCost(trials, choice, cost, gain),
    rest: rest.length === 0 ? undefined : describeAverages(trials, choice, rest),
  };
}

/** One sentence about `choice` and the first value that it can be compared with. */
export function describeChoice(trials: Trials, choice: Option): string | undefined {
  if (trials.pendingSeeds(choice.value).length > 0) return undefined;
  const difference = rivalsOf(trials, choice)
    .map((rival) => ({ rival, goals: [...betterGoals(trials, choice, rival), ...betterGoals(trials, rival, choice)] }))
    .find(hasGoals);
  const subject = difference && `On average, choosing ${choice.phrase} over ${difference.rival.phrase}`;
  return difference && describe(trials, choice, difference, subject);
}

/** The cost is read after the gain, so it does not repeat a comparison that the gain has just named. */
function describeCost(trials: Trials, choice: Option, cost: Difference, gain: Difference | undefined): string {
  if (gain?.rival === cost.rival && hasAmounts(trials, choice, gain)) return describe(trials, choice, cost, 'It also');
  return describe(trials, choice, cost) + describeFlaw(trials, choice, cost.rival);
}

/** A rival that is better in one figure may be no real alternative. The result continues a paragraph, or is empty. */
function describeFlaw(trials: Trials, choice: Option, rival: Option): string {
  const own = trials.rows(choice.value);
  const missed = trials.rows(rival.value).find(({ isMet }, goal) => !isMet && own[goal]!.isMet);
  return missed === undefined ? '' : ` But with ${rival.phrase}, the goal “${missed.goal.label}” was missed.`;
}

function rivalsOf(trials: Trials, choice: Option): Option[] {
  return trials.tried.filter(({ value }) => value !== choice.value && trials.pendingSeeds(value).length === 0);
}

function hasGoals({ goals }: Difference): boolean {
  return goals.length > 0;
}

function betterGoals(trials: Trials, one: Option, other: Option): number[] {
  return [...trials.decision.goals.keys()].filter(
    (goal) => rounded(trials.mean(one.value, goal)) < rounded(trials.mean(other.value, goal)),
  );
}

/** An event that did not happen in some run has no average. */
function hasAmounts(trials: Trials, choice: Option, { rival, goals }: Difference): boolean {
  return goals.every((goal) => [choice, rival].every(({ value }) => trials.mean(value, goal) < Infinity));
}

function describe(trials: Trials, choice: Option, difference: Difference, subject?: string): string {
  const { rival, goals } = difference;
  if (!hasAmounts(trials, choice, difference)) {
    return [choice, rival].map((option) => describeAverages(trials, option, goals)).join(' ');
  }
  const changes = goals.map((goal) => {
    const { change } = wordingOf(trials.decision.goals[goal]!.condition.measure);
    return change(trials.mean(rival.value, goal), trials.mean(choice.value, goal));
  });
  return `${subject ?? `Choosing ${choice.phrase} over ${rival.phrase}`} ${joinClauses(changes)}.`;
}
