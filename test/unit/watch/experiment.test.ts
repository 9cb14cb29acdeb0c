import { join } from 'node:path';
import { NO_ACTIVITY } from '../../../src/learner/model/record/activity.ts';
import { finishedExperiments, noteFinished } from '../../../src/learner/model/record/step-activity.ts';
import { stepOf } from '../../../src/watch/session/state.ts';
import { setImmediate as settled } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { measureRun } from '../../../src/course/claims/claims.ts';
import { isDecision, SEEDS } from '../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { questionsOf } from '../../../src/course/content/read-questions.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { takeawaysOf } from '../../../src/course/content/takeaways.ts';
import { isRequired } from '../../../src/learner/model/flow.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { describeChanges } from '../../../src/watch/screen/plain-form.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { ROOT } from '../support/cli.ts';
import { entry, found, GREEN, openSession, recording, RED, tested, type Setup } from './fake-session.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const BREAK_IT = entry('Break it');
const PICTURE = 'Peer selection';
const simulation = { recording: recording() };

/** A passing step whose decision is won. Every run shows the same picture, but is measured on the reference. */
function passingStep(number: number, setup: Setup = {}) {
  const step = ALL_STEPS[number - 1]!;
  const lesson = { experiments: experimentsOf(ROOT, step), questions: questionsOf(ROOT, step) };
  const activity = {
    ...noteFinished(
      NO_ACTIVITY,
      step,
      lesson.experiments.filter(isRequired).map(({ id }) => id),
    ),
    ...setup.activity,
  };
  const progress = { tested: { [number]: { of: '', passed: true } }, ...setup.progress };
  const watch = openSession({
    step: number,
    files: ALL_STEPS.map(() => 'own'),
    ...setup,
    lesson: { ...lesson, ...setup.lesson },
    progress,
    activity,
  });
  watch.resize(81, 10);
  watch.host.record.mockResolvedValue({ printed: '', film: simulation.recording });
  watch.host.measure.mockImplementation(async (requests, conditions, signal, onMeasured) => {
    const createNode = await loadCode(join(ROOT, 'solutions'), step);
    return (signal.aborted ? [] : requests).map(({ scenario }) => {
      const measurement = { figures: measureRun({ step, scenario, conditions }, createNode) };
      onMeasured?.(measurement);
      return measurement;
    });
  });
  watch.after(tested({ ...GREEN, step: number }), found({ simulation }));
  const finish = async (milliseconds = 60_000): Promise<void> => {
    await settled();
    // One measurement may start another, which extends this array.
    for (const { value } of watch.host.measure.mock.results) {
      await value;
      await settled();
    }
    watch.session.play('experiment', milliseconds);
  };
  return {
    ...watch,
    finish,
    experiments: lesson.experiments.flatMap((each) => (isDecision(each) || each.comparison ? [] : each)),
  };
}

test.each([2, 3, 4, 5, 6, 7, 8])('step %i points to its experiments, and every page fits 81x10', async (number) => {
  const watch = passingStep(number);
  expect(watch.experiments).toHaveLength({ 4: 2, 7: 4, 8: 3 }[number] ?? 1);
  expect(watch.screen()).toContain('? break it');
  for (const { title, question, isRequired: isOnTheWay } of watch.experiments) {
    watch.after(entry(isOnTheWay ? title[0]!.toUpperCase() + title.slice(1) : `Break it: ${title}`));
    for (const text of [question.text, ...question.answers]) expect(watch.words()).toContain(text);
    watch.after(question.right);
    await watch.finish();
    expect(watch.screen()).toContain(PICTURE);
    expect(watch.screen()).not.toMatch(/more line|[{}]|undefined|Correct/);
    watch.after('return');
    expect(watch.words()).toContain(`Correct. ${question.because}`);
    expect(watch.screen()).not.toContain('more line');
  }
  expect(watch.after('q').screen()).toContain('This step is done');
  expect(finishedExperiments(watch.session.state.activity, stepOf(watch.session.state))).toEqual(
    expect.arrayContaining(watch.experiments.map(({ id }) => id)),
  );
});

test('the comparison with one server follows the decision, fits 81x10, and leads to the takeaway', async () => {
  const activity = { finished: { 'push/decide-the-fanout': { time: 1 } } };
  const watch = passingStep(2, { activity, lesson: { takeaways: takeawaysOf(ROOT) } });
  expect(watch.screen()).toContain('Press enter to compare with one server');
  watch.after('return', 'b');
  await watch.finish();
  expect(watch.words()).toContain(
    'Your gossip One server rounds messages busiest rounds messages busiest 30 nodes 4 102 12 3 68 36 ' +
      '300 nodes 7 2,130 21 19 680 356 300, source crashes 7 1,869 18 never n/a n/a',
  );
  expect(watch.resize(60, 24).words()).toContain('One server, 300 nodes: rounds 19, messages 680, busiest 356.');
  expect(watch.resize(81, 10).after('return').screen()).not.toContain('more line');
  expect(watch.after('return').words()).toContain('Push gossip: a rumor reaches');
});

test('a passing screen has the next action, the run and its sentence, and nothing to scroll to', () => {
  const watch = passingStep(4, { activity: { guesses: { 'rumor-decay/guess': { answer: 'b', time: 1 } } } });
  watch.session.play('standard', 60_000);
  expect(watch.screen()).toMatch(/Press enter[^]*each node was picked[^]*enter next step/);
  expect(watch.screen()).not.toMatch(/You guessed|more line/);
});

describe('an experiment', () => {
  test('on a slow network has no other fault', async () => {
    const watch = passingStep(5);
    watch.after(BREAK_IT, 'c');
    await watch.finish();
    const { scenario } = watch.host.measure.mock.lastCall![0][0]!;
    expect(scenario.faults).toEqual([{ type: 'link', from: 'all', to: 'all', latency: 600, at: 5 }]);
  });

  test("closes with the run's own figures, and opens the viewer on the round that it asked about", async () => {
    const watch = passingStep(3);
    watch.after(BREAK_IT, 'a');
    await watch.finish();
    expect(watch.words()).toContain('20 of 40 replicas still returned the old value');
    watch.after('v');
    await settled();
    const [{ request, spot }] = watch.host.view.mock.lastCall!;
    expect(request).toMatchObject({ code: join(ROOT, 'steps'), scenario: { faults: [{ at: 14, until: 30 }] } });
    expect(spot).toEqual({ round: 29 });
  });

  test('is not offered while the step fails', () => {
    const watch = passingStep(2).after(tested(RED));
    expect(watch.entries().join()).not.toContain('Break it');
  });

  test('needs an answer before Enter leads on, and changes no progress', async () => {
    const watch = passingStep(2);
    const { progress } = watch.session.state;
    expect(watch.after(BREAK_IT, 'return').words()).toContain('Predict first');
    watch.after('a');
    await watch.finish();
    expect(watch.after('return', 'return').host.goTo.mock.calls).toEqual([[ALL_STEPS[2]]]);
    expect(watch.session.state.progress).toEqual(progress);
  });

  test('ignores a repeated answer while it plays, and skips to its result on enter', async () => {
    const watch = passingStep(2);
    watch.after(BREAK_IT, 'c', 'c', 'b');
    await watch.finish(100);
    expect(watch.words()).toContain(watch.experiments[0]!.question.text);
    expect(watch.screen()).toContain('enter skip');
    watch.after('return');
    expect(watch.words()).toContain('reached 40 of 40 nodes in 17 rounds. Without loss, it took 9 rounds.');
  });

  test.each(['q', 'save'])('does not come back after %s', async (action) => {
    const watch = passingStep(2);
    watch.after(BREAK_IT, 'a');
    if (action === 'save') watch.save();
    else watch.after(action);
    await watch.finish();
    expect(watch.session.page).toBeUndefined();
  });

  test('says where the code failed, instead of judging the prediction', async () => {
    const watch = passingStep(2);
    const fault = { sentence: 'node 3 threw', round: 4, place: 'push.ts:9' };
    watch.host.record.mockResolvedValue({ printed: '', fault });
    watch.after(BREAK_IT, 'a');
    await watch.finish();
    expect(watch.words()).toContain('failed in this experiment: node 3 threw at push.ts:9');
  });

  test('prints the run, the result and the explanation in plain mode', async () => {
    const watch = passingStep(2, { plain: true });
    const printed = () => describeChanges(undefined, watch.session.view).map(textOf).join('\n');
    expect(printed()).toMatch(/Press enter to continue to step 3[^]*Break it/);
    watch.after(BREAK_IT, 'b', 'return');
    await watch.finish();
    expect(watch.host.goTo).not.toHaveBeenCalled();
    expect(printed()).toMatch(/round 3[^]*round 3[^]*reached 40 of 40[^]*The answer is a\) none[^]*A later push/);
  });
});

describe('a decision', () => {
  function openDecision(step: number, setup?: Setup) {
    const watch = passingStep(step, {
      ...setup,
      activity: { finished: { 'push/compare-with-one-server': { time: 1 } } },
    });
    watch.after('return');
    return watch;
  }

  test.each([2, 4, 5, 6, 7])(
    'of step %i fits 81x10 with every value, with its terms below, and so does its takeaway',
    (step) => {
      const watch = openDecision(step, { lesson: { takeaways: takeawaysOf(ROOT) } });
      const { decision, trials } = watch.session.state.flow.decision!;
      expect(watch.words()).toContain(decision.prompt);
      for (const { value } of decision.options) SEEDS.forEach(() => trials.add(value, [25, 7758]));
      for (const text of [...decision.options, ...decision.goals]) expect(watch.screen()).toContain(text.label);
      expect(watch.screen()).not.toContain('more line');
      const below = [1, 2].map(() => watch.after('pagedown').words()).join(' ');
      for (const text of [decision.terms, decision.setup]) expect(below).toContain(text);
      expect(watch.after(entry(ENTRIES.bypass)).words()).toMatch(/Price .* In use/);
      expect(watch.screen()).not.toContain('more line');
    },
  );

  test("that is won adds the learner's figures to the takeaway, which scrolls at 81x10 to show all of it", async () => {
    const watch = openDecision(4, { lesson: { takeaways: takeawaysOf(ROOT) } });
    await watch.finish();
    watch.after('down', 'down', 'down');
    await watch.finish();
    expect(watch.after('return').words()).toMatch(/Rumor mongering.* Yours .* Press enter .* 2 more lines/);
    expect(watch.after('pagedown').words()).toContain(
      'choosing k = 4 over k = 1 cut the number of missed nodes from 35 to 0.45, ' +
        'and raised the number of messages from 697 to 2,267.',
    );
  });

  test('runs the chosen value first, keeps the others on screen, and is finished by a win', async () => {
    const watch = openDecision(4);
    await watch.finish();
    watch.after('down', 'right', 'down');
    await watch.finish();
    const live = watch.host.measure.mock.calls.filter(([, , signal]) => !signal.aborted);
    expect(live.map(([requests]) => requests[0]!.scenario.k)).toEqual([1, 4, 2, 3, 5]);
    expect(watch.words()).toMatch(/meets the goals.*k = 1 ✘{20} 35 .*> k = 4 [◉✘]{20}.*k = 5 ◉{20} [\d.]+ ✘{20}/);
    expect(Object.keys(watch.session.state.activity.finished)).toContain('rumor-decay/decide-when-to-stop');
    watch.after('v');
    await settled();
    expect(watch.host.view.mock.lastCall![0].request.scenario).toMatchObject({ nodes: 200, k: 4 });
  });

  test('says in which run and line the code failed', async () => {
    const watch = openDecision(4);
    watch.host.record.mockResolvedValue({
      printed: '',
      fault: { sentence: 'node 3 threw', round: 4, place: 'a.ts:9' },
    });
    watch.host.measure.mockImplementation(async (_requests, _readings, _signal, onMeasured) => {
      [{ figures: [0, 0] }, { fault: 'it threw' }].forEach(onMeasured!);
      return [];
    });
    watch.after('right');
    await watch.finish();
    expect(watch.words()).toContain('Run 2 failed: node 3 threw (a.ts:9)');
  });

  test('prints each result once it is complete, in plain mode', async () => {
    const watch = openDecision(4, { plain: true });
    const before = watch.after('+').session.view;
    await watch.finish();
    expect(describeChanges(before, watch.session.view).map(textOf).join()).toMatch(
      /With k = 2.*averages.*needs 17.*stop too soon/,
    );
  });
});
