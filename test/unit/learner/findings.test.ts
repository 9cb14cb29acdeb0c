import { join } from 'node:path';
import { expect, test } from 'vitest';
import { measureRun } from '../../../src/course/claims/claims.ts';
import { trialArguments } from '../../../src/course/claims/decision.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import { decisionsOf } from '../../../src/course/content/experiments.ts';
import { CLUSTER_STEP } from '../../../src/course/content/course-steps.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { describeSize, estimateTraffic, SIZING_READING, sizingRuns } from '../../../src/learner/model/cluster-size.ts';
import { parseActivity, serializeActivity } from '../../../src/learner/model/record/activity-file.ts';
import { mergeActivity, NO_ACTIVITY, type Activity } from '../../../src/learner/model/record/activity.ts';
import { DecisionPage, type TrialRunner } from '../../../src/learner/model/decision.ts';
import { findingOf, findingsMarkdown } from '../../../src/learner/model/findings.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

const DECISION = decisionsOf(ROOT)[8]!;
const FIGURES: Record<string, Figure[]> = { unlimited: [480, 86], 120: [450, 75], 30: [350, 68], 10: [310, 'never'] };

function runnerOf(figures = FIGURES): TrialRunner {
  return {
    measure: async (value, seeds, onRun) => seeds.forEach(() => onRun(figures[value]!)),
    explain: async () => '',
  };
}

async function afterTrying(...indexes: number[]): Promise<DecisionPage> {
  const page = new DecisionPage(DECISION);
  page.useCode('first');
  for (const index of indexes) page.select(index);
  await page.run(runnerOf(), new AbortController().signal, () => {});
  return page;
}

function reloaded(page: DecisionPage, decision = DECISION, code = 'first'): DecisionPage {
  const stored = serializeActivity(mergeActivity(NO_ACTIVITY, page.takeChange(NO_ACTIVITY)));
  const next = new DecisionPage(decision, parseActivity(stored) as Activity);
  next.useCode(code);
  return next;
}

test.each([
  ['the title', { title: 'decide when to forget' }, 'first', '30-round retention'],
  ['the code', {}, 'second', '30-round retention (out of date)'],
  ['the scenario', { run: [...DECISION.run, '--loss', '0.1'] }, 'first', '30-round retention (out of date)'],
  ['what is measured', { goals: DECISION.goals.toReversed() }, 'first', 'out of date'],
])('a finding says whether a change to %s has outdated it', async (_, change, code, outcome) => {
  expect(findingOf(reloaded(await afterTrying(2), { ...DECISION, ...change }, code)).outcome).toBe(outcome);
});

test('a finding has a gain and a cost in different figures, after a reload', async () => {
  expect(findingOf(reloaded(await afterTrying(2, 3)))).toMatchObject({
    setting: '08 How long to remember the dead',
    outcome: '30-round retention',
    points: [
      {
        label: 'Gain',
        text:
          "Choosing 30-round retention over unlimited retention cut each node's traffic " +
          "from 480 to 350 bytes a round, and sped up the cluster's recovery from round 86 to round 68.",
      },
      {
        label: 'Cost',
        text:
          "Choosing 30-round retention over 10-round retention raised each node's traffic " +
          'from 310 to 350 bytes a round. But with 10-round retention, the goal “The cluster heals” was missed.',
      },
      { label: 'Why', text: DECISION.lesson },
    ],
  });
});

test('if lower values are worse in every figure, the cost is what the choice loses against a higher one', async () => {
  const page = new DecisionPage(decisionsOf(ROOT)[5]!);
  for (const index of [0, 3]) page.select(index);
  await page.run(runnerOf({ 0: [38, 9000], 3: [1, 3000], 8: [0, 4300] }), new AbortController().signal, () => {});
  expect(findingOf(page).points[1]).toEqual({
    label: 'Cost',
    text:
      'Choosing 3 proxies over 8 proxies raised the number of live nodes declared dead from 0 to 1. ' +
      'But with 8 proxies, the goal “At most 3,900 messages” was missed.',
  });
});

test('a finding has figures although no other value has finished its runs', async () => {
  const page = new DecisionPage(DECISION);
  page.select(2);
  const leaving = new AbortController();
  await page.run(runnerOf(), leaving.signal, () => page.isWon && leaving.abort());
  expect(findingOf(reloaded(page, DECISION, '')).points[0]).toEqual({
    label: 'Result',
    text: expect.stringContaining('each node sent 350 bytes a round, and the cluster was whole again by round 68.'),
  });
});

test('a finding that is out of date says why, until its runs have been repeated', async () => {
  const page = reloaded(await afterTrying(2), DECISION, 'second');
  expect(findingOf(page).points.at(-1)!.text).toMatch(/^Your code has changed .* open this decision/);
  await page.run(runnerOf(), new AbortController().signal, () => {});
  expect(findingOf(page).points.at(-1)!.label).toBe('Why');
});

test('a value with a further flag runs both, and a column that is no goal cannot fail it', async () => {
  expect(trialArguments(DECISION, DECISION.answer, 7).slice(-6).join(' ')).toBe(
    '--remember-dead 10 --rejoin-every 10 --seed 7',
  );
  const page = new DecisionPage(decisionsOf(ROOT)[3]!);
  page.select(2);
  await page.run(runnerOf({ counter: [1, 0, 1], hybrid: [0, 0, 1] }), new AbortController().signal, () => {});
  expect([page.isWon, page.trials.rows('hybrid')[2]!.count]).toEqual([true, 0]);
  expect(page.nextReplay().caption).toBe(
    'In this run with a hybrid, no write was lost after the restart, and no write was lost to the fast clock.',
  );
});

test('a decision that was not won says so, and the file has the command of one that was', async () => {
  const text = findingsMarkdown([findingOf(await afterTrying(1)), findingOf(await afterTrying(2))]);
  expect(text).toContain('not decided yet');
  expect(text).toMatch(/`node rumor play 8 .* --remember-dead 30`/);
});

test('a win also runs the value beyond it, so that the cost on that side shows', async () => {
  expect(findingOf(await afterTrying(2)).points.map(({ label }) => label)).toEqual(['Gain', 'Cost', 'Why']);
});

test('after an edit, the runs stay until they have been repeated', async () => {
  const page = reloaded(await afterTrying(2));
  page.useCode('first');
  expect([page.isPending, page.isWon]).toEqual([false, true]);

  page.useCode('second');
  expect([page.isPending, page.isWon, page.trials.rows('30')[0]!.average]).toEqual([true, false, '350']);
  expect(page.message.text).toContain('the runs are being repeated');

  await page.run(runnerOf({ ...FIGURES, 30: [360, 70] }), new AbortController().signal, () => {});
  expect([page.isPending, page.isWon, page.trials.rows('30')[0]!.average]).toEqual([false, true, '360']);
});

test('the estimate for a larger, busier cluster is within a fifth of its simulation', async () => {
  const createNode = await loadCode(join(ROOT, 'solutions'), CLUSTER_STEP);
  const bytesOf = (args: readonly string[]): number => {
    const { scenario } = runForArguments(args, 'solutions').request;
    return Number(measureRun({ step: CLUSTER_STEP, scenario, conditions: [SIZING_READING] }, createNode)[0]);
  };
  const runs = sizingRuns([]);
  const { idle, perWrite } = estimateTraffic(runs.map(bytesOf), 72);
  const simulated = bytesOf([...runs[0]!.slice(0, -1), '72', '--write-rate', '2']) / 1000;
  expect(Math.abs((idle + 2 * perWrite) / simulated - 1)).toBeLessThan(0.2);
});

test.each([
  [{ nodes: 24, writes: 1, bandwidth: 100 }, 'about 3.5 of its 100 kB/s. That fits.'],
  [{ nodes: 24, writes: 2, bandwidth: 10 }, 'That leaves little margin'],
  [{ nodes: 24, writes: 4, bandwidth: 10 }, 'The links are full at 3.2 writes per second'],
  [{ nodes: 5000, writes: 0, bandwidth: 10 }, 'The member list alone is too much'],
  [{ nodes: 100, writes: 0, bandwidth: 5 }, 'That does not fit, because each digest blocks the link for 1 s'],
  [{ nodes: 100, writes: 0, bandwidth: 10 }, 'That leaves little margin: each digest'],
])('%j is judged', (size, words) => {
  expect(describeSize([], [380, 500, 3500], size, 'your code').join(' ')).toContain(words);
});
