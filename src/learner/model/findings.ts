/** The page that ends the course: each setting that the learner decided, with their own figures. */
import { nounOf, settingOf, type Decision, type Option, type Trials } from '../../course/claims/decision.ts';
import { DecisionPage } from './decision.ts';
import { NO_ACTIVITY, type Activity } from './record/activity.ts';
import { isSkipped, keptValue } from './record/decision-activity.ts';
import type { Written } from './standing.ts';
import { capitalized } from '../../platform/text/sentence.ts';
import { indexOfStep } from '../../course/content/course-steps.ts';

export const FINDINGS_TITLE = 'Your findings: what each setting bought, and what it cost';
export const FINDINGS_METHOD =
  'Each figure is the average of 20 runs of your code, or of the solution where you caught up.';

export interface Finding {
  readonly step: number;
  readonly decision: Decision;
  /** Such as `02 The fanout`. */
  readonly setting: string;
  /** The learner's setting. Undefined if they have not decided it. */
  readonly choice: Option | undefined;
  /** The rest of the heading: the choice, or what is missing. */
  readonly outcome: string;
  /** Its runs are from other code, or from an earlier version of the decision. */
  readonly isOutdated: boolean;
  readonly points: readonly { readonly label: string; readonly text: string }[];
}

export function findingsOf(
  decisions: readonly Decision[],
  activity: Activity,
  files: readonly Pick<Written, 'codeId'>[],
): Finding[] {
  return decisions.map((decision) => {
    const page = new DecisionPage(decision, activity);
    page.useCode(files[indexOfStep(Number(decision.run[0]))]?.codeId() ?? '');
    return findingOf(page, activity);
  });
}

/** The IDs of the decisions that the learner has made. */
export function madeDecisions(decisions: readonly Decision[], activity: Activity): string[] {
  return findingsOf(decisions, activity, []).flatMap(({ decision, choice }) =>
    choice === undefined ? [] : decision.id,
  );
}

/** Until the learner has gone on with a value, which an older record does not say, it is the one that met the goals. */
export function findingOf(page: DecisionPage, activity: Activity = NO_ACTIVITY): Finding {
  const { decision, trials, isTouched, hasOutdatedRuns: isOutdated } = page;
  const step = Number(decision.run[0]);
  const setting = settingOf(decision);
  const complete = trials.tried.filter(({ value }) => trials.verdict(value) !== undefined);
  const winner = complete.find(({ value }) => trials.verdict(value)!.isRight);
  const kept = decision.options.find(({ value }) => value === keptValue(activity, decision));
  const choice = kept ?? (isTouched && !isSkipped(activity, decision) ? winner : undefined);
  if (choice === undefined) {
    const outcome = isOutdated && complete.length === 0 ? 'out of date' : 'not decided yet';
    return { step, decision, setting, choice, outcome, isOutdated, points: [] };
  }
  const points = pointsOf(
    trials,
    choice,
    complete.filter((option) => option !== choice),
  );
  const outcome = isOutdated ? `${choice.label} (out of date)` : choice.label;
  return { step, decision, setting, choice, outcome, isOutdated, points };
}

/** A gain and a cost, in different figures. `rivals` are in the order of the options. */
function pointsOf(trials: Trials, choice: Option, rivals: readonly Option[]): Finding['points'] {
  const { options, lesson } = trials.decision;
  const verdict = trials.verdict(choice.value);
  if (verdict === undefined) return [];
  if (!verdict.isRight) return [{ label: 'Cost', text: verdict.text }];
  const comparisons = rivals.map((rival) => ({
    isBeyond: options.indexOf(rival) > options.indexOf(choice),
    gains: differences(trials, choice, rival),
    costs: differences(trials, rival, choice),
    rival,
  }));
  const point = (label: string, goals: readonly number[], rival: Option): Finding['points'][number] => ({
    label,
    text: `${capitalized(describeFigures(trials, goals, choice, rival))}.`,
  });
  const better = comparisons.filter(({ gains }) => gains.length > 0);
  const tradeOff = better.find(({ costs }) => costs.length > 0);
  const [first] = better;
  if (first === undefined) return [{ label: 'Why', text: lesson }];
  if (tradeOff === undefined) return [point('Bought', first.gains, first.rival), { label: 'Why', text: lesson }];
  // Against a higher value alone, the purpose of a setting would appear as its cost.
  const purpose = first.gains.filter((goal) => tradeOff.costs.includes(goal));
  const hasAmounts = tradeOff.gains.every((goal) => trials.mean(tradeOff.rival.value, goal) < Infinity);
  if (tradeOff.isBeyond && !first.isBeyond && purpose.length > 0 && hasAmounts) {
    const excess = describeFigures(trials, tradeOff.gains, tradeOff.rival, choice);
    return [point('Bought', purpose, first.rival), { label: 'Cost', text: `With ${tradeOff.rival.label}, ${excess}.` }];
  }
  return [point('Bought', tradeOff.gains, tradeOff.rival), point('Cost', tradeOff.costs, tradeOff.rival)];
}

function averageOf(trials: Trials, { value }: Option, goal: number): string {
  return trials.mean(value, goal) === Infinity ? 'never' : trials.rows(value)[goal]!.average;
}

/** The indexes of the goals on which `winner` visibly beats `loser`. Less is better for every goal. */
function differences(trials: Trials, winner: Option, loser: Option): number[] {
  return [...trials.decision.goals.keys()].filter(
    (goal) =>
      trials.mean(winner.value, goal) < trials.mean(loser.value, goal) &&
      averageOf(trials, winner, goal) !== averageOf(trials, loser, goal),
  );
}

function describeFigures(trials: Trials, goals: readonly number[], choice: Option, rival: Option): string {
  const phrases = goals.map((goal) => {
    const noun = nounOf(trials.decision.goals[goal]!.condition.measure);
    return `${noun} ${averageOf(trials, choice, goal)}, against ${averageOf(trials, rival, goal)} (${rival.label})`;
  });
  return phrases.join('; ');
}

export function findingsMarkdown(findings: readonly Finding[], sizing: readonly string[] = []): string {
  const sections = findings.map(({ setting, outcome, decision, choice, points }) => {
    const command = choice && `\`node rumor play ${[...decision.run, decision.flag, choice.value].join(' ')}\``;
    const items = [...points, ...(command === undefined ? [] : [{ label: 'Run', text: command }])];
    return [`## ${setting}: ${outcome}`, items.map(({ label, text }) => `- **${label}:** ${text}`).join('\n')];
  });
  const blocks = [`# ${FINDINGS_TITLE}`, FINDINGS_METHOD, ...sections.flat()];
  if (sizing.length > 0) blocks.push('## Your cluster', ...sizing);
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}
