import { expect, test } from 'vitest';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { TrialRunner } from '../../../src/learner/model/decision.ts';
import { findingsOf } from '../../../src/learner/model/findings.ts';
import { actionsOf, afterRun, startFlow, withFinished, type Flow } from '../../../src/learner/model/flow.ts';
import { mergeActivity, NO_ACTIVITY, type Activity } from '../../../src/learner/model/record/activity.ts';
import { decidedTuning, noteGoingOn } from '../../../src/learner/model/settings.ts';
import { ROOT } from '../support/cli.ts';

const DECISIONS = allDecisions(ROOT);
const FANOUT = DECISIONS[0]!;
/** Only a fanout of 3 meets the goals. */
const runner: TrialRunner = {
  measure: async (value, seeds, onRun) => seeds.forEach(() => onRun([10 - Number(value), 200 * Number(value)])),
  explain: async () => '',
};

/** Selects these fanouts in turn, and then takes the action, if any. */
async function decide(fanouts: readonly number[], action?: 'onward' | 'bypass'): Promise<Activity> {
  let flow = afterRun(startFlow([FANOUT], [], true));
  const page = flow.decision!;
  for (const fanout of fanouts) page.select(FANOUT.options.findIndex(({ value }) => value === String(fanout)));
  await page.run(runner, new AbortController().signal, () => {});
  const activity = mergeActivity(NO_ACTIVITY, page.takeChange(NO_ACTIVITY));
  if (action === undefined) return activity;
  if (action === 'onward') flow = withFinished(flow, FANOUT);
  const to = actionsOf(flow, ALL_STEPS[1]!, { kind: 'passed' }, [])[action]!.to as Flow;
  return mergeActivity(activity, noteGoingOn(activity, flow, to));
}

const tuningIn = (activity: Activity) => decidedTuning(findingsOf(DECISIONS, activity, []));

test.each([
  ['the value that the learner went on with', [6, 3], 'onward', { fanout: 3 }],
  ['that value, even if it misses a goal', [3, 6], 'onward', { fanout: 6 }],
  ['undecided after a skip, whatever was looked at', [3, 6], 'bypass', {}],
  ["the finding's value in an older record", [3, 6], undefined, { fanout: 3 }],
  ['undecided in an older record without a finding', [2], undefined, {}],
] as const)('a setting is %s', async (_, fanouts, action, tuning) => {
  expect(tuningIn(await decide(fanouts, action))).toEqual(tuning);
});

test('a skip in another copy does not undo a decision', async () => {
  const [decided, skipped] = [await decide([3], 'onward'), await decide([2], 'bypass')];
  expect(tuningIn(mergeActivity(decided, skipped))).toEqual({ fanout: 3 });
});

test('a finding names the goal that its setting misses', async () => {
  const [{ points }] = findingsOf(DECISIONS, await decide([3, 6], 'onward'), []) as [ReturnType<typeof findingsOf>[0]];
  expect(points.map(({ label }) => label)).toEqual(['Gain', 'Cost', 'Missed']);
  expect(points[2]!.text).toContain(FANOUT.goals[1]!.advice);
});

test('each later decision says that it ignores the earlier ones', () => {
  expect(DECISIONS.slice(1).filter(({ setup }) => !/whatever you chose/i.test(setup))).toEqual([]);
});
