/**
 * Prints every kind of sentence that is assembled from a decision's runs, so that a person can read them all. It uses
 * the reference solution's figures. After a change, run this test with `-u`, and read the difference.
 */
import { expect, test } from 'vitest';
import { ruleOf, type Decision } from '../../../../src/course/claims/decision.ts';
import type { Figure } from '../../../../src/course/claims/measures.ts';
import { describeChoice } from '../../../../src/course/claims/trade-off.ts';
import { allDecisions } from '../../../../src/course/content/experiments.ts';
import { DecisionPage } from '../../../../src/learner/model/decision.ts';
import { findingOf, findingsOf, type Finding } from '../../../../src/learner/model/findings.ts';
import { mergeActivity, NO_ACTIVITY } from '../../../../src/learner/model/record/activity.ts';
import { describeRuns, noteKept, noteRuns, type Runs } from '../../../../src/learner/model/record/decision-activity.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { recordTrials } from '../../../publishing/edition.ts';
import { COURSE_STEPS } from '../../../../src/course/content/course-steps.ts';

type Figures = readonly (readonly (readonly Figure[])[])[];

/** What the learner reads after trying these values, by index, and going on with the last. */
function sentencesAfter(decision: Decision, figures: Figures, tried: readonly number[]): string[] {
  const page = new DecisionPage(decision);
  for (const index of tried) page.trials.replace(decision.options[index]!.value, figures[index]!);
  page.select(tried.at(-1)!);
  const activity = mergeActivity(NO_ACTIVITY, noteKept(NO_ACTIVITY, decision, page.option.value));
  return [
    `Verdict: ${page.message.text}`,
    `Replay: ${page.nextReplay().caption}`,
    `Takeaway: ${describeChoice(page.trials, page.option) ?? '-'}`,
    ...linesOf(findingOf(page, activity)),
  ];
}

/** The findings of a learner who kept the answer, and whose runs are from other code, from other settings, or gone. */
function outdatedSentences(decision: Decision, figures: Figures): string[] {
  const { answer, options } = decision;
  const runs = describeRuns(decision, answer, 'old', figures[options.findIndex(({ value }) => value === answer)]!);
  const kept = mergeActivity(NO_ACTIVITY, noteKept(NO_ACTIVITY, decision, answer));
  const withRuns = (stored: Runs) => mergeActivity(kept, noteRuns(kept, decision, new Map([[answer, stored]])));
  const activities = [withRuns(runs), withRuns({ ...runs, scenario: 'other' }), kept];
  const files = COURSE_STEPS.map(() => ({ codeId: () => 'new' }));
  return activities.flatMap((activity) => findingsOf([decision], activity, files).flatMap(linesOf));
}

function linesOf({ setting, outcome, points }: Finding): string[] {
  return points.map(({ label, text }) => `Finding, ${setting}: ${outcome}. ${label}: ${text}`);
}

async function sectionOf(decision: Decision): Promise<string> {
  const recorded = await recordTrials(decision);
  if ('fault' in recorded) throw new Error(recorded.fault);
  const all = [...decision.options.keys()];
  const ways = all.flatMap((chosen) => [[chosen], [0, chosen], [...all, chosen]]);
  const sentences = new Set([
    ...ways.flatMap((tried) => sentencesAfter(decision, recorded.figures, tried)),
    ...outdatedSentences(decision, recorded.figures).filter((line) => line.includes('. Note: ')),
  ]);
  const question = [decision.prompt, decision.terms, ruleOf(decision)].filter(Boolean);
  return [`# ${decision.title}`, ...question, ...[...sentences].filter((each) => each !== 'Takeaway: -')].join('\n');
}

test("the decisions' sentences are those that were last read", async () => {
  const sections = await Promise.all(allDecisions(ROOT).map(sectionOf));
  await expect(`${sections.join('\n\n')}\n`).toMatchFileSnapshot('golden/decision-sentences.txt');
});
