/** A key acts on what the screen showed, whatever happens before its work completes. */
import { setImmediate as settled } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { offerUpdate } from '../../../src/watch/actions/step-actions.ts';
import { followLearner } from '../../../src/watch/session/follow-learner.ts';
import {
  CATCH_UP,
  COMPARE,
  entry,
  failing,
  FAILURE,
  GREEN,
  KEYS,
  openSession,
  recording,
  RED,
  REPLACED,
  RESET,
  tested,
  type Move,
} from './fake-session.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

const input = { printed: [], printedCount: 0, inspect: 'nodes', histories: [{ node: 0, events: [], notes: [] }] };
const WITH_EVENTS = { ...RED, tests: [{ ...FAILURE, input }] };
const RUN = { printed: '', film: recording() };

/** A failing step, whose host answers only when the test says so, and even if the work was aborted. */
function slowSession(step = 2) {
  const lesson = { shuffled: { one: ['a'], two: ['b'] } };
  const watch = openSession({ step, lesson, files: ALL_STEPS.map(() => 'own') }).after(tested(WITH_EVENTS));
  const { host, session } = watch;
  const answers: (() => void)[] = [];
  /** What has taken effect, by the key that asks for it. */
  const effects: string[] = [];
  const later = <T>(value: T): Promise<T> => new Promise((resolve) => answers.push(() => resolve(value)));
  let testRun = new AbortController();
  session.subscribe(({ type }) => {
    if (type === 'located') effects.push('h');
    if (type !== 'testing' && type !== 'entered') return;
    testRun.abort();
    testRun = new AbortController();
  });
  host.request.mockImplementation((task) => {
    const { signal } = testRun;
    answers.push(() => signal.aborted || task(signal));
  });
  host.findFaultyGap.mockImplementation(() => later('one'));
  host.inspectTest.mockImplementation(() => later(WITH_EVENTS));
  host.record.mockImplementation(() => later(RUN));
  host.view.mockImplementation(async () => void effects.push('v'));
  host.takeTerminal.mockImplementation(() => void effects.push('e'));
  host.catchUp.mockImplementation(async (_step, signal?: AbortSignal) => {
    await later(undefined);
    if (signal?.aborted !== true) effects.push('catch-up');
    return REPLACED;
  });

  async function answer(index: number): Promise<void> {
    answers.splice(index % answers.length, 1)[0]?.();
    await settled();
  }
  async function answerAll(): Promise<void> {
    while (answers.length > 0) await answer(0);
  }
  return { ...watch, effects, answer, answerAll };
}

type Watch = ReturnType<typeof slowSession>;

/** Each of these makes a question or a request outdated, under the reason that the notice gives. */
const CHANGES: Readonly<Record<string, (watch: Watch) => void>> = {
  'a file was saved': (watch) => watch.save(),
  'the tests restarted': ({ session }) =>
    session.dispatch({ type: 'testing', isSave: false, saved: session.state.saved }),
  'step 3 was opened': ({ session }) => {
    const { lesson, saved } = session.state;
    session.dispatch({ type: 'entered', step: 3, lesson, saved });
  },
  'the page changed': ({ session }) => session.show({ content: () => [] }),
};
const MOVES: Readonly<Record<string, Move[]>> = { h: ['h'], e: ['e'], v: ['v'], 'catch-up': [CATCH_UP, '4'] };
const REQUESTS = Object.keys(MOVES);

describe.each(Object.entries(CHANGES))('when %s', (reason, change) => {
  test.each([
    [[RESET], 'y'],
    [[CATCH_UP], '4'],
    [[CATCH_UP, '1'], '0'],
    [[COMPARE], 'y'],
    ['update', 'y'],
  ] as const)('the question after %j is canceled, and %s does nothing', async (moves, reply) => {
    const watch = slowSession();
    if (moves === 'update') offerUpdate(watch.session);
    else watch.after(...moves);
    change(watch);
    watch.after(reply);
    await watch.answerAll();
    const { reset, catchUp, updateStarters } = watch.host;
    for (const action of [reset, catchUp, updateStarters]) expect(action).not.toHaveBeenCalled();
    expect(watch.words()).not.toContain('solution:');
    expect(watch.resize(81, 10).words()).toContain(`was canceled, because ${reason}.`);
  });

  test.each(REQUESTS)('the work for %s is dropped, and its wait ends', async (keys) => {
    const watch = slowSession();
    watch.after(...MOVES[keys]!);
    await watch.answer(0);
    change(watch);
    await watch.answerAll();
    expect([watch.effects, watch.session.prompt]).toEqual([[], undefined]);
    expect(watch.words()).toContain(`was canceled, because ${reason}.`);
  });
});

test('in any order of answers, a request acts exactly once, unless something came in between', async () => {
  const round = fc.record({
    keys: fc.constantFrom(...REQUESTS),
    answers: fc.array(fc.nat(5), { maxLength: 3 }),
    next: fc.constantFrom('completes', 'escape', ...Object.keys(CHANGES)),
  });
  const property = fc.property(fc.array(round, { maxLength: 8 }), async (rounds) => {
    const watch = slowSession();
    for (const { keys, answers, next } of rounds) {
      // A gap is located only once for the same source.
      if (watch.session.state.located !== undefined) watch.save();
      watch.after(tested(WITH_EVENTS), ...MOVES[keys]!);
      for (const index of answers) await watch.answer(index);
      if (next === 'completes') await watch.answerAll();
      const isComplete = next === 'completes' || watch.session.prompt === undefined;
      expect(watch.effects.splice(0)).toEqual(isComplete ? [keys] : []);
      if (next === 'escape') watch.after(next);
      else CHANGES[next]?.(watch);
      expect(watch.session.prompt).toBeUndefined();
    }
    await watch.answerAll();
    expect(watch.effects).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
});

describe('a wait', () => {
  test('survives its own key, scrolling and a test result', async () => {
    const watch = slowSession();
    watch.after('e', 'e', 'down', tested(WITH_EVENTS));
    await watch.answerAll();
    expect(watch.effects).toEqual(['e']);
  });

  test('gives way to the menu', async () => {
    const watch = slowSession();
    watch.after(CATCH_UP, '4', '?');
    await watch.answerAll();
    expect(watch.effects).toEqual([]);
    expect(watch.words()).toMatch(/Menu.*The catch-up was canceled/);
  });

  test('ends if its work throws', async () => {
    const watch = slowSession();
    const onError = vi.fn();
    watch.host.request.mockImplementation((task) => void task(new AbortController().signal)?.catch(onError));
    watch.host.inspectTest.mockRejectedValue(new Error('no process'));
    watch.after('e');
    await settled();
    expect(onError).toHaveBeenCalledOnce();
    expect(watch.session.prompt).toBeUndefined();
  });
});

describe.each([
  ['return', 2, 'goTo'],
  [entry(ENTRIES.cluster), 8, 'runCluster'],
] as const)('%j on the pass of the previous save', (key, step, action) => {
  const pressed = () => openSession({ step }).after(tested(GREEN), 'return').save().after(key);

  test('acts once the new code passes too', () => {
    const watch = pressed();
    expect(watch.host[action]).not.toHaveBeenCalled();
    expect(watch.after(tested(GREEN), tested(GREEN)).host[action]).toHaveBeenCalledOnce();
  });

  test('does nothing after a failure, another save or q', () => {
    for (const watch of [pressed().after(failing()), pressed().save(), pressed().after('q')]) {
      expect(watch.after(tested(GREEN)).host[action]).not.toHaveBeenCalled();
    }
  });
});

test.each(['v', '?', RESET, KEYS])('the first pass does not start the cluster over %j', (key) => {
  const watch = slowSession(8).save().after(key, tested(GREEN));
  expect(watch.host.runCluster).not.toHaveBeenCalled();
  expect(watch.words()).toContain(ENTRIES.cluster);
});

test.each(['?', RESET, KEYS])('a late pass does not follow a save to the next step after %j', (key) => {
  const watch = slowSession().save();
  followLearner(watch.session, [ALL_STEPS[2]!], false);
  expect(watch.after(key, tested(GREEN)).host.goTo).not.toHaveBeenCalled();
});

test('no hint is spent on a failure that the running tests turn into a pass', async () => {
  const watch = slowSession();
  watch.save().after('h', tested(GREEN));
  await watch.answerAll();
  expect(watch.session.state.activity.hints).toEqual({});
});

test('Enter after an answer does not reach the page, which would cancel the work', async () => {
  const watch = slowSession();
  const skip = { keys: ['return'], help: 'skip', run: () => watch.session.setHome(undefined) };
  watch.session.setHome({ content: () => [], bindings: [skip] });
  watch.after(CATCH_UP, '4', 'return');
  await watch.answerAll();
  expect(watch.effects).toEqual(['catch-up']);
});
