/** The page that ends the course: each setting that the learner decided, with their own figures. */
import { nounOf, settingOf, type Decision, type Option, type Trials } from '../../course/claims/decision.ts';
import { DecisionPage } from './decision.ts';
import type { Activity } from './record/activity.ts';
import type { Written } from './standing.ts';
import { capitalized } from '../../platform/text/sentence.ts';

export const FINDINGS_TITLE = 'Your findings: what each setting bought, and what it cost';
export const FINDINGS_METHOD =
  'Each figure is the average of 20 runs of your code, or of the solution where you caught up.';

export interface Finding {
  readonly step: number;
  readonly decision: Decision;
  /** Such as `02 The fanout`. */
  readonly setting: string;
  /** The value that met the goals. Undefined if the learner has not found it. */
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
    page.useCode(files[Number(decision.run[0]) - 1]?.codeId() ?? '');
    return findingOf(page);
  });
}

/** The IDs of the decisions for which the learner has found a value that meets the goals. */
export function madeDecisions(decisions: readonly Decision[], activity: Activity): string[] {
  return findingsOf(decisions, activity, []).flatMap(({ decision, choice }) =>
    choice === undefined ? [] : decision.id,
  );
}

export function findingOf({ decision, trials, isTouched, hasOutdatedRuns: isOutdated }: DecisionPage): Finding {
  const step = Number(decision.run[0]);
  const setting = settingOf(decision);
  const complete = trials.tried.filter(({ value }) => trials.verdict(value) !== undefined);
  const choice = isTouched ? complete.find(({ value }) => trials.verdict(value)!.isRight) : undefined;
  if (choice === undefined) {
    const outcome = isOutdated && complete.length === 0 ? 'out of date' : 'not decided yet';
    return { step, decision, setting, choice, outcome, isOutdated, points: [] };
  }
  const others = complete.filter((option) => option !== choice);
  const comparisons = others.map((rival) => ({
    bought: differences(trials, choice, rival, 1),
    cost: differences(trials, choice, rival, -1),
  }));
  // Against one value, no figure can be both a gain and a cost.
  const gains = comparisons.filter(({ bought }) => bought !== '');
  const { bought, cost } = gains.find((each) => each.cost !== '') ?? gains[0] ?? { bought: '', cost: '' };
  const points = [
    ...(bought === '' ? [] : [{ label: 'Bought', text: bought }]),
    cost === '' ? { label: 'Why', text: decision.lesson } : { label: 'Cost', text: cost },
  ];
  const outcome = isOutdated ? `${choice.label} (out of date)` : choice.label;
  return { step, decision, setting, choice, outcome, isOutdated, points };
}

/** Less is better for every goal. With `sign` 1, this lists the goals on which the choice wins, and with −1 loses. */
function differences(trials: Trials, choice: Option, rival: Option, sign: 1 | -1): string {
  const phrases = trials.decision.goals.flatMap(({ condition: { measure } }, goal) => {
    const mean = ({ value }: Option): number => trials.mean(value, goal);
    const average = (option: Option): string =>
      mean(option) === Infinity ? 'never' : trials.rows(option.value)[goal]!.average;
    const differs = sign * (mean(rival) - mean(choice)) > 0 && average(rival) !== average(choice);
    return differs ? [`${nounOf(measure)} ${average(choice)}, against ${average(rival)} (${rival.label})`] : [];
  });
  return phrases.length === 0 ? '' : `${capitalized(phrases.join('; '))}.`;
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
