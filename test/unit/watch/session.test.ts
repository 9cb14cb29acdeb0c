import { describe, expect, test } from 'vitest';
import { starterOf } from '../../../src/course/content/gaps.ts';
import { hintsOf } from '../../../src/course/content/hints.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS, STEPS } from '../../../src/course/content/course-steps.ts';
import { shuffledGaps } from '../../../src/course/source/shuffled-hints.ts';
import { currentHints } from '../../../src/watch/pages/hint.ts';
import { offerUpdate } from '../../../src/watch/actions/step-actions.ts';
import { gapsOf } from '../../../src/runner/tests/hint-choice.ts';
import { ROOT } from '../support/cli.ts';
import {
  BROKEN,
  CATCH_UP,
  COMPARE,
  entry,
  failing,
  FAILURE,
  found,
  GREEN,
  KEYS,
  openSession,
  recording,
  RED,
  RESET,
  tested,
  TESTS,
} from './fake-session.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const TYPES = found({
  problems: [{ kind: 'type', file: 'steps/01-peer-selection/select-peers.ts', line: 1, message: 'Type mismatch.' }],
});
const SIMULATED = found({ simulation: { recording: recording() } });

describe('results', () => {
  test('an early failure lasts until the full result or the next save, and needs a running test', () => {
    expect(openSession().after(failing()).screen()).toContain('failing; still testing');
    expect(openSession().after(failing(), tested(RED)).session.state.tests.early).toBeUndefined();
    expect(openSession().after(failing()).save().session.state.tests.early).toBeUndefined();
    expect(openSession().after(tested(GREEN), failing()).session.state.tests.early).toBeUndefined();
  });

  test('a busy machine is reported until the next save, result or picture', () => {
    const busy = () => openSession().after({ type: 'busy' });
    expect(busy().screen()).toContain('testing …; this machine is busy');
    for (const next of [busy().save(), busy().after(tested(GREEN)), busy().after(SIMULATED)]) {
      expect(next.screen()).not.toContain('busy');
    }
  });

  test.each([failing(), tested(GREEN)])('the first result of a save ($type) removes older findings', (event) => {
    const watch = openSession().after(tested(RED), SIMULATED, TYPES).save();
    expect(watch.screen()).toMatch(/Type mismatch[^]*in a whole cluster/);
    expect(watch.after(event).screen()).toContain('simulating your code');
    expect(watch.screen()).not.toContain('Type mismatch');
  });

  test.each([failing(), tested(GREEN)])(
    'the full result keeps a picture that followed an early one ($type)',
    (early) => {
      expect(openSession().after(early, SIMULATED, tested(RED)).screen()).toContain('can hide the bug');
    },
  );

  test("finished steps stay counted while an earlier step's edit is being tested", () => {
    const before = { of: 'older files', passed: true };
    const watch = openSession({
      step: 3,
      files: ['own', 'own', 'own'],
      progress: { tested: { 1: before, 2: before } },
    });
    expect(watch.screen()).toContain('[##>.....] 2 done');
    watch.after({ type: 'surveyed', fingerprint: 'step 2', outcome: { ...RED, step: 2 } });
    expect(watch.screen()).toContain('[#.>.....] 1 done');
  });

  test('progress records which files have passed', () => {
    const watch = openSession().after(tested(GREEN), SIMULATED);
    watch.after({ type: 'surveyed', fingerprint: 'third', outcome: { ...GREEN, step: 3 } });
    expect(watch.session.state.progress).toMatchObject({
      tested: { 1: { of: 'step 1', passed: true }, 3: { of: 'third', passed: true } },
    });
    expect(watch.save().after(tested(RED)).session.state.progress.tested[1]).toEqual({ of: 'step 1', passed: false });
  });

  test('the cluster starts once, when its step turns from failing to passing', () => {
    const starts = (step: number, ...outcomes: (typeof RED)[]) =>
      openSession({ step }).after(...outcomes.map(tested)).host.runCluster.mock.calls.length;
    expect(starts(8, RED, GREEN, GREEN, RED, GREEN)).toBe(1);
    expect([starts(1, RED, GREEN), starts(8, GREEN, GREEN)]).toEqual([0, 0]);
  });
});

describe('a notice', () => {
  const noticed = () => openSession().after(tested(RED), 'return');

  test('ends with the next key or save', () => {
    expect(noticed().screen()).toContain('Next, edit');
    expect(noticed().after('l').screen()).not.toContain('Next, edit');
    expect(noticed().save().screen()).not.toContain('Next, edit');
  });

  test('survives scrolling, and a test run that no save caused', () => {
    const watch = noticed();
    watch.after('down', { type: 'testing', isSave: false, saved: watch.session.state.saved }, tested(RED));
    expect(watch.screen()).toContain('Next, edit');
  });
});

describe('moving between steps', () => {
  test('Enter goes on only while the step passes', () => {
    expect(openSession().after(tested(GREEN), 'return', 'return').host.goTo.mock.calls).toEqual([[STEPS[1]]]);
    expect(openSession().after(tested(RED), 'return', 'return').host.goTo).not.toHaveBeenCalled();
    const failed = openSession().after(tested(GREEN), 'return').save().after(failing(), 'return');
    expect(failed.host.goTo).not.toHaveBeenCalled();
  });

  test.each([
    [['l', '4', 'return'], [4]],
    [['l', '1', '0', 'return'], [10]],
    [['l', '1', 'return'], [1]],
    [['l', 'down', 'return'], [2]],
    [['l', '1', '7', 'return'], []],
    [['4', 'return'], []],
  ])('%j goes to %j', (keys, steps) => {
    expect(
      openSession()
        .after(...keys)
        .host.goTo.mock.calls.map(([step]) => step.number),
    ).toEqual(steps);
  });
});

describe('hints', () => {
  const step = ALL_STEPS[4]!;
  const solution = solutionOf(ROOT, step);
  const lesson = { hints: hintsOf(ROOT, step), shuffled: shuffledGaps(solution) };
  const failureIn = (gap: string) => tested({ ...RED, step: 5, tests: [{ ...FAILURE, exercises: [gap] }] });

  test('come one at a time, and reopen at the last one seen', () => {
    const watch = openSession();
    expect(watch.after('h').screen()).toContain('Hint 1 of 2: First');
    expect(watch.after('escape', 'h').screen()).toContain('Hint 1 of 2');
    expect(watch.after('h').screen()).toContain('Hint 2 of 2');
    expect(watch.after('h').screen()).toContain('That was the last hint');
    expect(watch.session.state.activity.hints).toMatchObject({ 'peer-selection/': { count: 2 } });
    expect(
      openSession({ lesson: { hints: [] } })
        .after('h')
        .screen(),
    ).toContain('This step has no hints.');
  });

  test('give way to the notes on the solution once the step passes', () => {
    const watch = openSession({ lesson: { notes: 'Because.' } }).after(tested(GREEN), 'h');
    expect(watch.screen()).toContain('Because.');
    expect(watch.after('h').screen()).not.toContain('Because.');
    expect(watch.session.state.activity.hints).toEqual({});
  });

  test('the first h searches for the faulty gap, and later ones do not', async () => {
    const watch = openSession({ step: 5, lesson, source: solution }).after(failureIn('answer'));
    watch.host.findFaultyGap.mockResolvedValue('declareDead');
    expect(watch.after('h', 'h').screen()).toContain('Looking for the gap');
    await expect.poll(() => watch.screen()).toMatch(/Hint 1 of \d+: declareDead/);
    expect(watch.after('h').screen()).toContain('Hint 2 of');
    expect(watch.host.findFaultyGap).toHaveBeenCalledOnce();
  });

  test('q cancels the search for a hint, without quitting or spending the hint', async () => {
    const watch = openSession({ step: 5, lesson, source: solution }).after(failureIn('answer'), 'h', 'q');
    await new Promise(setImmediate);
    expect([watch.host.quit.mock.calls, watch.session.state.activity.hints]).toEqual([[], {}]);
  });

  test('an open hint is unchanged by half-typed code, and shows the latest result below it', async () => {
    const watch = openSession({ step: 5, lesson, source: solution })
      .resize(81, 10)
      .after(failureIn('declareDead'), 'h');
    await expect.poll(() => watch.screen()).toMatch(/Hint 1 of \d+: declareDead/);
    watch.save().after(tested(BROKEN));
    expect(watch.screen()).toMatch(/Hint 1 of \d+: declareDead[^]*Syntax error/);
    expect(watch.after('h').screen()).toMatch(/Hint 2 of .*declareDead/);
    expect(watch.save().after(failureIn('answer')).screen()).toMatch(/Hint 2 of .*declareDead[^]*never returns self/);
    watch.after('h');
    await expect.poll(() => watch.screen()).toMatch(/Hint 1 of \d+: answer/);
  });

  test('an open hint closes when its gap passes, but not when an unwritten gap is saved again', () => {
    const outcomeOf = (source: string) => tested({ ...GREEN, step: 5, gaps: gapsOf(source) });
    const [twoOpen, oneOpen] = [starterOf(solution, 5), starterOf(solution, 5, 1)];
    const watch = openSession({ step: 5, lesson, source: twoOpen }).after(outcomeOf(twoOpen), 'h');
    expect(watch.save().after(outcomeOf(twoOpen)).screen()).toContain('Hint 1');
    expect(watch.save(oneOpen).after(outcomeOf(oneOpen)).screen()).not.toContain('Hint 1');
  });

  test('are about the next gap when the written ones pass, and otherwise about the last one written', () => {
    const gap = (name: string) => ({ name, line: 20, todo: `TODO step 01: ${name}`, about: '' });
    const gaps = { gaps: ['one', 'two', 'three'], open: [gap('two'), gap('three')] };
    const shuffled = { one: ['a', 'b'], two: ['c', 'd'], three: ['e', 'f'] };
    const last = (outcome: typeof RED) =>
      currentHints(openSession({ lesson: { shuffled } }).after(tested(outcome)).session.state).at(-1)!.title;
    expect(last({ ...GREEN, gaps })).toBe('The lines of two, shuffled');
    expect(last({ ...RED, gaps })).toBe('The lines of one, shuffled');
    expect(last(RED)).toBe('The lines of three, shuffled');
    expect(
      openSession()
        .after(tested({ ...GREEN, gaps }), 'return')
        .screen(),
    ).toContain('Next, edit');
  });
});

describe('confirmations', () => {
  test.each(['y', 'n', 'return', 'escape'])('reset, answered with %s', (key) => {
    expect(openSession().after(RESET, key).host.reset).toHaveBeenCalledTimes(key === 'y' ? 1 : 0);
  });

  test.each(['y', 'n'])('update, answered with %s', (key) => {
    const watch = openSession();
    offerUpdate(watch.session);
    expect(watch.after(key).host.updateStarters).toHaveBeenCalledTimes(key === 'y' ? 1 : 0);
    expect(watch.screen().includes('run node rumor update later')).toBe(key === 'n');
  });

  test.each([
    [['3'], [3]],
    [['1', '0'], [10]],
    [['1', 'return'], []],
    [['0'], []],
    [['y'], []],
  ])('catch-up, answered with %j', (keys, steps) => {
    expect(
      openSession()
        .after(CATCH_UP, ...keys)
        .host.catchUp.mock.calls.map(([step]) => step.number),
    ).toEqual(steps);
  });

  test('the solution needs a yes unless the step passes, and the bonus solution needs t', () => {
    expect(openSession().after(tested(RED), COMPARE).words()).toContain('Show the solution anyway? [y/N]');
    expect(openSession().after(tested(RED), COMPARE, 'q').screen()).toContain('The solution stays hidden.');
    expect(openSession().after(tested(RED), COMPARE, 'y').screen()).toContain('solution:');
    const watch = openSession().after(tested(GREEN), COMPARE);
    expect(watch.screen()).toContain('Press t for the reference solution');
    expect(watch.after('t').screen()).toContain('This is the reference solution');
    expect(watch.after('t').screen()).toContain('Press t for the reference solution');
  });

  test('Ctrl-C quits even during a question', () => {
    expect(openSession().after(RESET, 'ctrl-c').host.quit).toHaveBeenCalledOnce();
  });
});

describe('pages', () => {
  test.each(['return', 'escape', 'q'])('%s closes a page', (key) => {
    const watch = openSession().after(tested(GREEN), 'return', TESTS, key);
    expect(watch.session.page).toBeUndefined();
    expect([watch.host.quit, watch.host.goTo].flatMap(({ mock }) => mock.calls)).toEqual([]);
  });

  test.each(['l', '?'])('%s opens a list that the same key, escape, q or a save closes', (key) => {
    for (const close of [key, 'escape', 'q', 'save']) {
      const watch = openSession().after(key);
      expect(watch.session.prompt?.list).toBeDefined();
      expect((close === 'save' ? watch.save() : watch.after(close)).session.prompt).toBeUndefined();
      expect(watch.host.quit).not.toHaveBeenCalled();
    }
  });

  test.each([[[TESTS]], [[COMPARE, 'y']]])('%j stays open while the learner types, until the tests pass', (keys) => {
    const watch = openSession().after(tested(RED), ...keys);
    expect(watch.save().after(tested(BROKEN)).save().after(tested(RED)).session.page).toBeDefined();
    expect(watch.save().after(tested(GREEN)).session.page).toBeUndefined();
  });

  test('scrolling stops at both ends, and restarts on another page', () => {
    const position = (...keys: string[]) =>
      openSession()
        .resize(60, 8)
        .after(KEYS, ...keys)
        .draw().layout.position;
    const last = position('end');
    expect(last).toBeGreaterThan(6);
    expect([position('up'), position('down', 'down', 'up'), position('space')]).toEqual([0, 1, 6]);
    expect([position('end', 'down', 'up'), position('end', 'pageup'), position('end', 'home')]).toEqual([
      last - 1,
      last - 6,
      0,
    ]);
    expect(position('down', 'q')).toBe(0);
  });
});

describe('the questions of a lesson', () => {
  const last = {
    text: 'When did it stop?',
    answers: ['soon', 'late', 'never'],
    right: 'b',
    because: 'It took long.',
  } as const;
  const guess = { text: 'And now?', answers: ['at once', 'later', 'never'], right: 'b', because: 'So it is.' } as const;
  const lesson = { questions: { last, guess } };
  const untouched = (activity = {}) => openSession({ files: ['starter'], lesson, activity });

  test('wait in the menu: a review, and a guess that is saved', () => {
    const watch = untouched();
    expect(watch.screen()).not.toMatch(/When did it stop|And now/);
    expect(watch.after(entry(ENTRIES.review)).screen()).toMatch(/From last time: When did it stop\?\n {4}a {2}soon\n/);
    expect(watch.after('a').words()).toMatch(/When did it stop\?.*The answer is b\).*It took long\./);
    expect(watch.after('q', entry(ENTRIES.guess)).screen()).toContain('Guess first: And now?');
    expect(watch.after('c').screen()).not.toContain('And now?');
    expect(watch.session.state.activity.guesses).toMatchObject({ 'peer-selection/guess': { answer: 'c' } });
  });

  test('are not asked again once the learner has started or guessed, except from the menu', () => {
    expect(openSession({ lesson }).screen()).not.toContain('When did it stop?');
    const guessed = untouched({ guesses: { 'peer-selection/guess': { answer: 'a', time: 1 } } });
    expect(guessed.screen()).not.toMatch(/When did it stop|p guess/);
    expect(guessed.after(entry(ENTRIES.guess)).screen()).toContain('And now?');
  });

  test.each([
    ['a', 'You guessed a) at once. The answer is b) later. So it is.'],
    ['b', 'You guessed b) later, which is correct. So it is.'],
    ['About 12', 'You guessed "About 12". The answer is b) later.'],
    [undefined, 'The answer is b) later. So it is.'],
  ])('the guess %j is judged once the step passes', (letter, sentence) => {
    const watch = openSession({
      lesson,
      activity: { guesses: letter === undefined ? {} : { 'peer-selection/guess': { answer: letter, time: 1 } } },
    });
    expect(watch.after(tested(RED)).words()).not.toContain('So it is');
    expect(watch.after(tested(GREEN)).words()).not.toContain('So it is');
    expect(watch.after(entry(ENTRIES.answer)).words()).toContain(`And now? ${sentence}`);
  });
});

describe('a key that was typed ahead', () => {
  test.each([
    [RESET, 'y'],
    [CATCH_UP, '4'],
    [TESTS, 'q'],
    [TESTS, 'h'],
  ])('does not act in %j %s', (first, second) => {
    const { session, host, screen } = openSession().after(tested(RED), first);
    session.press(second, undefined, true);
    expect(screen()).toContain('it was ignored');
    expect([host.reset, host.catchUp, host.quit].flatMap(({ mock }) => mock.calls)).toEqual([]);
    expect(session.state.activity.hints).toEqual({});
  });

  test('may jump to a step', () => {
    const { session, host } = openSession().after('l');
    for (const key of ['return', '1', '0', 'return']) session.press(key, undefined, true);
    expect(host.goTo.mock.calls).toEqual([[ALL_STEPS[9]]]);
  });

  test('does not lead on if it is Enter, which a terminal that reads lines sends with every key', () => {
    const { session, host } = openSession({ plain: true }).after(tested(GREEN), 'h');
    session.press('return', undefined, true);
    expect(host.goTo).not.toHaveBeenCalled();
  });
});
