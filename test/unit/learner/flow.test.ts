import { describe, expect, test } from 'vitest';
import { ruleOf, type Decision } from '../../../src/course/claims/decision.ts';
import { APPLICATIONS } from '../../../src/course/content/applications.ts';
import { parseExperiments } from '../../../src/course/content/experiments.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { DecisionPage, type TrialRunner } from '../../../src/learner/model/decision.ts';
import { finishOf } from '../../../src/learner/model/finish.ts';
import {
  actionsOf,
  afterFailure,
  afterRun,
  atRest,
  restAfterRun,
  startFlow,
  withFinished,
  withPage,
  type Flow,
} from '../../../src/learner/model/flow.ts';
import type { Pass } from '../../../src/learner/model/phase.ts';
import type { Standing } from '../../../src/learner/model/standing.ts';
import { takeawayFor } from '../../../src/learner/model/takeaway.ts';

const EXPERIMENTS = parseExperiments(`
**Experiment: drop packets.** How many miss it?

a) none
b) some
c) all

<details>

node rumor play 2 --loss 0.5
<!-- claim: missed = 0 -->
<!-- caption: {missed} did. -->

**a)** Pushes repeat.

</details>

**Experiment: decide on k.** Which k?

- Few missed in 17 of 20 runs <!-- goal: missed = ..2; otherwise: Too soon. -->
- Few sent in 17 of 20 runs <!-- goal: sent = ..250; otherwise: Too late. -->

<details>

node rumor play 4 --k 2
<!-- values of --k: 1: k = 1 | 2: k = 2 | 3: k = 3 -->

**Two.** It is a trade-off.

</details>
`);
const [PREDICTION, DECISION] = EXPERIMENTS as [(typeof EXPERIMENTS)[0], Decision];

/** The first `done` steps are done, and the others are open. */
const upTo = (done: number): Standing[] => ALL_STEPS.map(({ number }) => (number <= done ? 'done' : 'open'));
const actionsIn = (flow: Flow, step: number, done = step, pass: Pass = { kind: 'passed' }) =>
  actionsOf(flow, ALL_STEPS[step - 1]!, pass, upTo(done));
const AT_REST = startFlow([], [], false);

describe('after the first run', () => {
  test('comes the decision, even if the lesson lists it last', () => {
    const flow = startFlow(EXPERIMENTS, [], true);
    expect(afterRun(flow)).toMatchObject({ page: 'decision', experiment: DECISION, isFirstRun: false });
    expect(actionsIn(flow, 4).skip?.label).toBe('Skip to the decision');
    expect(restAfterRun(flow)).toBe(4000);
  });

  test.each([
    ['no decision', startFlow([PREDICTION], [], true)],
    ['a decision that was won before', startFlow(EXPERIMENTS, ['decide-on-k'], true)],
  ])('comes the takeaway in a step with %s', (_, flow) => {
    expect(afterRun(flow).page).toBe('takeaway');
    expect(restAfterRun(flow)).toBe(7000);
  });

  test('a failure returns to the run, which does not have to be watched again', () => {
    const flow = afterFailure(afterRun(startFlow(EXPERIMENTS, [], true)));
    expect(flow.page).toBe('run');
    expect(actionsIn(flow, 4).skip).toBeUndefined();
  });
});

describe('a decision', () => {
  const SECOND = { ...DECISION, id: 'decide-again' };
  const deciding = (experiments = EXPERIMENTS) => afterRun(startFlow(experiments, [], true));
  const follow = (flow: Flow, action: 'onward' | 'bypass') => actionsIn(flow, 4)[action]!.to as Flow;

  test('has no way on until it is won, except by name', () => {
    expect(actionsIn(deciding(), 4)).toMatchObject({ onward: undefined, detour: undefined });
    expect(follow(deciding(), 'bypass').page).toBe('takeaway');
    expect(follow(withFinished(deciding(), DECISION), 'onward').page).toBe('takeaway');
  });

  test('that was left is the next thing again, and keeps its runs', () => {
    const flow = atRest(deciding());
    expect(flow.page).toBe('run');
    expect(follow(flow, 'onward')).toMatchObject({ page: 'decision', decision: flow.decision });
  });

  test('is followed by the next one, through the prediction that leads to it', () => {
    const predicting = follow(withFinished(deciding([DECISION, PREDICTION, SECOND]), DECISION), 'onward');
    expect(predicting).toMatchObject({ page: 'prediction', experiment: PREDICTION });
    const second = follow(predicting, 'onward');
    expect(second).toMatchObject({ page: 'decision', experiment: SECOND });
    expect(follow(withFinished(second, SECOND), 'onward').page).toBe('takeaway');
  });

  test('that is optional is a detour, and the required prediction before it stays on the way', () => {
    const [required, optional] = [
      { ...PREDICTION, isRequired: true },
      { ...SECOND, isOptional: true },
    ];
    const predicting = follow(withFinished(deciding([DECISION, required, optional]), DECISION), 'onward');
    expect(predicting.experiment).toBe(required);
    const done = follow(withFinished(predicting, required), 'onward');
    expect([done.page, actionsIn(done, 4).detour?.to.experiment]).toEqual(['takeaway', optional]);
  });

  test('leaves the later predictions as a detour, until they are finished', () => {
    const flow = atRest(withFinished(deciding(), DECISION));
    expect(actionsIn(flow, 4)).toMatchObject({
      detour: { to: { experiment: PREDICTION } },
      onward: { to: { number: 5 } },
    });
    expect(actionsIn(withFinished(flow, PREDICTION), 4).detour).toBeUndefined();
  });
});

describe('the way on', () => {
  test.each([
    [2, 2, 'Continue to step 3: Merge'],
    [5, 5, 'Sum up the core course'],
    [8, 3, 'Finish the course'],
    [9, 5, 'Continue to step 6: Suspicion'],
    [10, 8, 'Return to your cluster'],
  ])('from step %i, with %i steps done, is "%s"', (step, done, label) => {
    expect(actionsIn(AT_REST, step, done).onward?.label).toBe(label);
  });

  test.each(['summary', 'findings'] as const)('is not offered again on the %s', (page) => {
    expect(actionsIn(withPage(AT_REST, page), 8).onward).toBeUndefined();
  });

  test('from level 3 is step 06, and level 4 only once step 07 is done', () => {
    const level = { page: 'run', isFirstRun: true, isPastMilestone: true };
    const after = (done: number) => actionsIn(AT_REST, 9, done, { kind: 'milestone', nextLevel: 4 });
    expect(after(5)).toMatchObject({ onward: { to: { number: 6 } }, detour: { to: level } });
    expect(after(6).onward?.name).toBe('step 7');
    expect(after(7)).toMatchObject({ onward: { name: 'level 4', to: level }, detour: undefined });
  });

  test('from an application is the next one, and only the counter has experiments', () => {
    const [counter, cart, profile] = APPLICATIONS;
    const flow = startFlow([PREDICTION], [], false);
    const afterCounter = actionsIn(flow, 10, 0, { kind: 'milestone', application: counter, nextApplication: cart });
    expect(afterCounter).toMatchObject({ onward: { to: { introduced: cart } }, detour: { name: 'break it' } });
    const afterCart = actionsIn(flow, 10, 0, { kind: 'milestone', application: cart, nextApplication: profile });
    expect(afterCart.detour).toBeUndefined();
  });
});

test('the end of the course credits only the steps that were not caught up', () => {
  expect(finishOf(upTo(8)).title).toBe('This is your cluster. You wrote all 8 steps.');
  expect(finishOf(upTo(9).with(2, 'caught up'))).toMatchObject({
    title: 'This is your cluster. You wrote 7 of its 8 steps.',
    offers: [{ step: { number: 10 } }],
  });
});

describe('a decision', () => {
  /** With k = 1, the runs miss 1 to 20 nodes, and otherwise none. Each sends 100 k messages. */
  const runner: TrialRunner = {
    measure: async (value, seeds, onRun) => seeds.forEach((seed) => onRun([value === '1' ? seed : 0, 100 * +value])),
    explain: async (args, error) => `${(error as Error).message} in ${args.join(' ')}`,
  };

  async function tryValues(indexes: readonly number[], page = new DecisionPage(DECISION), using = runner) {
    await page.run(using, new AbortController().signal, () => {});
    for (const index of indexes) {
      page.select(index);
      await page.run(using, new AbortController().signal, () => {});
    }
    return page;
  }

  function measuredPoints(decision: DecisionPage, finished = [DECISION.id]): string[] {
    const flow = { ...AT_REST, finished, skipped: [DECISION.id], decisions: [decision] };
    const { points } = takeawayFor({ phase: 'passed', flow, ofLesson: { headline: '', points: [] } })!;
    return points.map(({ text }) => text);
  }

  test('judges no value until the learner has chosen one', async () => {
    const page = await tryValues([]);
    expect(page.message).toEqual({ text: `Choose a value that meets the goals. ${ruleOf(DECISION)}`, tone: 'dim' });
    expect(measuredPoints(page)).toEqual([]);
    expect([page.select(-1), page.select(3), page.isTouched]).toEqual([false, false, false]);
  });

  test.each([
    [0, false, { text: 'Too soon. “Few missed” held in 2 of 20 runs, and needs 17.', tone: 'bad' }],
    [1, true, { text: 'This meets the goals. It is a trade-off.', tone: 'good' }],
    [2, false, { text: 'Too late. “Few sent” held in 0 of 20 runs, and needs 17.', tone: 'bad' }],
  ])('judges value %i', async (index, isWon, message) => {
    expect(await tryValues([index])).toMatchObject({ isWon, message });
  });

  test('tells the takeaway what the selected value did, unless the decision was skipped', async () => {
    expect(measuredPoints(await tryValues([1, 2]))).toEqual([
      'On average, choosing k = 3 over k = 1 cut the number of missed nodes from 11 to 0, ' +
        'and raised the number of messages from 100 to 300.',
    ]);
    expect(measuredPoints(await tryValues([2]), [])).toEqual([]);
  });

  test('completes the values that were left early, after the current one', async () => {
    const page = new DecisionPage(DECISION);
    const measured: string[] = [];
    page.select(1);
    page.select(2);
    expect(page.isPending).toBe(true);
    const measure: TrialRunner['measure'] = (value, ...rest) => {
      measured.push(value);
      return runner.measure(value, ...rest);
    };
    await tryValues([], page, { ...runner, measure });
    expect([measured, page.isPending]).toEqual([['3', '1', '2'], false]);
  });

  test('replays the runs that lost, from the median on', async () => {
    const page = await tryValues([0]);
    expect(page.replayLabel).toBe('a failed run');
    expect(page.nextReplay()).toEqual({
      args: ['4', '--k', '1', '--seed', '12'],
      caption: 'In this run with k = 1, the rumor missed 12 nodes (the limit is 2).',
    });
    expect(page.nextReplay().args.at(-1)).toBe('13');
  });

  test('names the run in which the code fails, and replays that one', async () => {
    const measure: TrialRunner['measure'] = async (_value, _seeds, onRun) => {
      onRun([0, 0]);
      throw new Error('boom');
    };
    const page = await tryValues([], undefined, { ...runner, measure });
    expect(page.message).toEqual({ text: 'Run 2 failed: boom in 4 --k 1 --seed 2', tone: 'bad' });
    expect(page.nextReplay().caption).toBe('This is run 2 with k = 1.');
  });

  test('drops the runs that arrive after it was canceled', async () => {
    const page = new DecisionPage(DECISION);
    await page.run(runner, AbortSignal.abort(), () => {});
    expect(page.trials.tried).toEqual([]);
  });
});
