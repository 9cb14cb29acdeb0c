/** The page that ends the course: each setting that the learner decided, with their own figures. */
import { settingOf, type Decision, type Option, type Trials } from '../../course/claims/decision.ts';
import { DecisionPage } from './decision.ts';
import { NO_ACTIVITY, type Activity } from './record/activity.ts';
import { isSkipped, keptValue } from './record/decision-activity.ts';
import type { Written } from './standing.ts';
import { tradeOffOf } from '../../course/claims/trade-off.ts';
import { indexOfStep } from '../../course/content/course-steps.ts';

export const FINDINGS_TITLE = 'Your findings: what each setting gained, and what it cost';
export const FINDINGS_METHOD =
  'Each figure is the average of 20 runs of your code, or of the solution where you caught up.';

const REFRESH = 'To repeat the runs, open this decision from the list of steps.';
const OUTDATED = {
  code: `Your code has changed since these runs. ${REFRESH}`,
  decision: `These runs are from an earlier version of the decision. ${REFRESH}`,
};
const NO_COMPARISON = 'To see what it gains and costs, open this decision and try another value.';
const NO_RUNS = 'No runs with this setting are saved. To get figures, open this decision once its step passes.';

export interface Finding {
  readonly step: number;
  readonly decision: Decision;
  /** Such as `02 The fanout`. */
  readonly setting: string;
  /** The learner's setting. Undefined if they have not decided it. */
  readonly choice: Option | undefined;
  /** The rest of the heading: the choice, or what is missing. */
  readonly outcome: string;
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
  const { decision, trials, isTouched, changeSinceRuns } = page;
  const step = Number(decision.run[0]);
  const setting = settingOf(decision);
  const complete = trials.tried.filter(({ value }) => trials.verdict(value) !== undefined);
  const winner = complete.find(({ value }) => trials.verdict(value)!.isRight);
  const kept = decision.options.find(({ value }) => value === keptValue(activity, decision));
  const choice = kept ?? (isTouched && !isSkipped(activity, decision) ? winner : undefined);
  const notes = changeSinceRuns === undefined ? [] : [{ label: 'Note', text: OUTDATED[changeSinceRuns] }];
  if (choice === undefined) {
    const isLost = changeSinceRuns !== undefined && complete.length === 0;
    const outcome = isLost ? 'out of date' : 'not decided yet';
    return { step, decision, setting, choice, outcome, points: isLost ? notes : [] };
  }
  const outcome = changeSinceRuns === undefined ? choice.phrase : `${choice.phrase} (out of date)`;
  const measured = pointsOf(trials, choice);
  const points = measured.length + notes.length > 0 ? [...measured, ...notes] : [{ label: 'Note', text: NO_RUNS }];
  return { step, decision, setting, choice, outcome, points };
}

/** Empty unless the runs of `choice` have finished. */
function pointsOf(trials: Trials, choice: Option): Finding['points'] {
  const verdict = trials.verdict(choice.value);
  if (verdict === undefined) return [];
  const { gain, cost, rest } = tradeOffOf(trials, choice);
  const points = [
    { label: 'Gain', text: gain },
    { label: 'Cost', text: cost },
    { label: 'Result', text: (gain ?? cost) === undefined ? `${rest} ${NO_COMPARISON}` : rest },
    verdict.isRight ? { label: 'Why', text: trials.decision.lesson } : { label: 'Missed', text: verdict.text },
  ];
  return points.flatMap(({ label, text }) => (text === undefined ? [] : { label, text }));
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
