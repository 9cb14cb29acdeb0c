import { describe, expect, test } from 'vitest';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { parseTakeaway, takeawaysOf } from '../../../src/course/content/takeaways.ts';
import { afterRun, isRequired, withFinished } from '../../../src/learner/model/flow.ts';
import { describeChanges } from '../../../src/watch/screen/plain-form.ts';
import { initialState, reduce } from '../../../src/watch/session/reduce.ts';
import type { WatchState } from '../../../src/watch/session/state.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { ROOT } from '../support/cli.ts';
import {
  entry,
  failing,
  FAILURE,
  found,
  GREEN,
  openSession,
  recording,
  RED,
  tested,
  TESTS,
  type Setup,
} from './fake-session.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const takeaways = takeawaysOf(ROOT);
const simulated = found({ simulation: { recording: recording() } });

/** The learner writes a step, which passes for the first time. */
function justPassed(number: number, setup: Setup = {}) {
  const step = ALL_STEPS[number - 1]!;
  const files = ALL_STEPS.map((each) => (each.number <= number ? 'own' : 'starter'));
  const lesson = { takeaways, experiments: experimentsOf(ROOT, step) };
  const activity = { finished: { 'push/compare-with-one-server': { time: 1 } } };
  const watch = openSession({ step: number, files, lesson, activity, ...setup }).resize(81, 10);
  return watch.save(solutionOf(ROOT, step)).after(tested({ ...GREEN, step: number }), simulated);
}

/** The same for a step that has only optional experiments. */
function passedWithoutDecision(setup: Setup = {}) {
  const experiments = experimentsOf(ROOT, ALL_STEPS[2]!).filter((each) => !isRequired(each));
  return justPassed(3, { lesson: { takeaways, experiments }, ...setup });
}

/** Skips the run, and whatever else comes before the takeaway. */
function toTakeaway(watch: ReturnType<typeof openSession>) {
  watch.after('return');
  for (let left = watch.session.state.flow.experiments.length; left > 0; left--) {
    const { flow } = watch.session.state;
    if (flow.page === 'decision') watch.after(entry(ENTRIES.bypass));
    else if (flow.page === 'prediction')
      watch.after({ type: 'flow', flow: afterRun(withFinished(flow, flow.experiment!)) });
  }
  return watch;
}

describe('a takeaway', () => {
  test.each(ALL_STEPS)('of step $number is whole at 81x10, above the next action', ({ number }) => {
    const watch = toTakeaway(justPassed(number));
    const { headline, points } = takeaways[number - 1]!;
    for (const text of [headline, ...points.map((point) => point.text)]) expect(watch.words()).toContain(text);
    expect(watch.screen()).toMatch(/Press enter /);
    expect(watch.screen()).not.toContain('more line');
  });

  test('follows the first run by itself, and nothing is offered before it', () => {
    const watch = passedWithoutDecision();
    watch.session.play('standard', 60_000);
    watch.session.play('standard', 1000);
    expect(watch.screen()).toContain('each node was picked');
    expect(watch.screen()).not.toMatch(/press|break it|next step|Eventual/i);
    watch.session.play('standard', 60_000);
    expect(watch.screen()).toMatch(/Eventual[^]*Press enter/);
    expect(watch.resize(120, 30).screen()).toMatch(/Eventual[^]*each node was picked/);
  });

  test('is not skipped by Enter', () => {
    const watch = passedWithoutDecision().after('return');
    expect(watch.screen()).toContain('Eventual consistency');
    expect(watch.after('return').host.goTo.mock.calls).toEqual([[ALL_STEPS[3]]]);
  });

  test('is still due after a restart during the first run, and only then', () => {
    const isFirstRunAfter = ({ progress, lesson, saved }: WatchState) =>
      reduce(initialState(progress, 'steps'), { type: 'entered', step: 3, lesson, saved }).flow.isFirstRun;
    const watch = passedWithoutDecision();
    expect(isFirstRunAfter(watch.session.state)).toBe(true);
    expect(isFirstRunAfter(watch.after('return').session.state)).toBe(false);
  });

  test('stays through a save that passes, and gives way to a failure and to a replay', () => {
    const watch = passedWithoutDecision().after('return');
    const pass = tested({ ...GREEN, step: 3 });
    expect(watch.save().after(pass, simulated).screen()).toContain('Eventual consistency');
    expect(watch.after('space').screen()).not.toContain('Eventual consistency');
    expect(watch.after(entry(ENTRIES.takeaway)).save().after(tested(RED)).screen()).not.toContain(
      'Eventual consistency',
    );
  });

  test('is printed after the run in plain mode', () => {
    const printed = describeChanges(undefined, passedWithoutDecision({ plain: true }).session.view).map(textOf);
    expect(printed.join('\n')).toMatch(/\nend: [^]*Eventual consistency[^]*Press enter[^]*Break it/);
  });

  test("comes from any list in an instructor's recap", () => {
    const lesson =
      '## Recap\r\n\r\n- One `fact`\r\n  in two lines.\r\n- **Price:** Another.\r\n\r\n## Later\r\n\r\n- No.';
    expect(parseTakeaway(lesson, { title: 'Counting' })).toEqual({
      headline: 'Counting',
      points: [
        { label: '', text: 'One fact in two lines.' },
        { label: 'Price', text: 'Another.' },
      ],
    });
    expect(parseTakeaway('## Recap\n', { title: 'Counting' })).toBeUndefined();
  });

  test('of step 02 repeats the measured growth where it replaces the run', () => {
    const growth = [10, 100, 1000].map((nodes, index) => ({ nodes, rounds: 7 + 5 * index }));
    const measured = { ...recording(), gain: { metric: 'reach', mechanism: 'push gossip', growth } as const };
    const watch = toTakeaway(justPassed(2).after(found({ simulation: { recording: measured } })));
    expect(watch.words()).toMatch(/1,000 nodes in 7, 12 and 17 rounds.*Press enter/);
  });
});

test('an experiment that was finished before a restart is not offered again', () => {
  const progress = {
    tested: { 2: { of: '', passed: true } },
  };
  const ids = ['drop-packets', 'decide-the-fanout', 'compare-with-one-server'];
  const activity = { finished: Object.fromEntries(ids.map((id) => [`push/${id}`, { time: 1 }])) };
  expect(justPassed(2, { progress, activity }).screen()).toContain('This step is done');
});

describe('a decision', () => {
  test('follows the run by itself, and only then comes the takeaway', () => {
    const watch = justPassed(2);
    watch.session.play('standard', 5000);
    watch.session.play('standard', 4000);
    expect(watch.screen()).toMatch(/> fanout 1[^]*try a value/);
    expect(watch.resize(100, 50).words()).not.toContain('Push gossip');
    expect(watch.after(entry(ENTRIES.bypass)).words()).toContain('Push gossip: a rumor reaches');
    expect(watch.after('return').host.goTo.mock.calls).toEqual([[ALL_STEPS[2]]]);
  });

  test('is not skipped by Enter, q or a save, and the takeaway does not give it away', () => {
    const watch = justPassed(2).resize(100, 50).after('return', 'return', 'return', 'down', 'return');
    expect(watch.session.state.flow.page).toBe('decision');
    expect(watch.after('q').words()).not.toContain('Push gossip');
    expect(watch.after('return').session.state.flow.page).toBe('decision');
    expect(watch.save().after(tested({ ...GREEN, step: 2 }), 'return').session.state.flow.page).toBe('decision');
    expect(watch.host.goTo).not.toHaveBeenCalled();
  });
});

describe('the summary', () => {
  test('after step 05 has the five ideas, what is missing, and one step that fixes it', () => {
    const watch = toTakeaway(justPassed(5)).after('return');
    for (const takeaway of takeaways.slice(0, 5)) expect(watch.words()).toContain(takeaway!.headline);
    expect(watch.words()).toMatch(/only slow.*enter to fix that in step 06/);
    expect(watch.words()).not.toMatch(/step (09|10)/);
    expect(watch.screen()).not.toContain('more line');
    expect(watch.after('return').host.goTo.mock.calls.map(([step]) => step.number)).toEqual([6]);
  });
});

test("the course ends on runs of the learner's cluster", () => {
  const watch = toTakeaway(justPassed(8)).after('return');
  expect(watch.words()).toMatch(/This is your cluster.*Untuned.*enter findings/);
  expect(watch.host.measure.mock.lastCall![0][0]).toMatchObject({ step: 7, scenario: { nodes: 100 } });
});

describe("step 09's milestone", () => {
  const inLevel = (level: number) => ({ ...FAILURE, title: `level ${level}: fails`, exercises: [`Level ${level}`] });
  const open = () => openSession({ step: 9, files: ALL_STEPS.map(() => 'own'), lesson: { takeaways } }).resize(81, 10);

  test('replaces the failure of level 4 until the learner moves on', () => {
    const watch = open().after(failing(inLevel(4)), simulated);
    expect(watch.screen()).toContain('3 levels pass');
    watch.after(tested({ ...RED, step: 9, tests: [inLevel(4)] }), 'return');
    expect(watch.words()).toMatch(/A whole node.*Press enter to go on to level 4/);
    expect(watch.after('return').screen()).toContain('x level 4: fails');
  });

  test("leaves the previous save's failure out of the list of tests", () => {
    const watch = open().after(tested({ ...RED, step: 9, tests: [inLevel(2)] }));
    watch.save().after(failing(inLevel(4)), TESTS);
    expect(watch.words()).toMatch(/3 levels pass.*level 4: fails/);
    expect(watch.words()).not.toContain('level 2');
  });

  test('needs the first three levels to have run and passed', () => {
    expect(
      open()
        .after(failing(inLevel(3)))
        .screen(),
    ).toContain('x level 3');
    const tests = [{ ...inLevel(1), skipped: true as const }, inLevel(4)];
    expect(
      open()
        .after(tested({ ...RED, step: 9, tests }))
        .screen(),
    ).toContain('x level 4');
  });
});
