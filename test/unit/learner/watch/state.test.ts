import { describe, expect, test } from 'vitest';
import { panelLines } from '../../../../src/learner/watch/panels.ts';
import { AT_THE_START } from '../../../../src/learner/progress/store.ts';
import { endLines } from '../../../../src/learner/watch/panels.ts';
import { guessLines, questionLines } from '../../../../src/learner/watch/guess.ts';
import { currentHints } from '../../../../src/learner/watch/current-hints.ts';
import type { Question, Questions } from '../../../../src/course/content/questions.ts';
import type { OpenGap } from '../../../../src/course/source/partial-step.ts';
import { reduce } from '../../../../src/learner/watch/reduce.ts';
import type { LoopEvent, LoopState, Look, Todo } from '../../../../src/learner/watch/state.ts';
import { doubtLines } from '../../../../src/learner/watch/result-page.ts';
import type { Recording } from '../../../../src/recording/recording.ts';
import { textOf } from '../../../../src/terminal/line.ts';
import type { Written } from '../../../../src/learner/progress/standing.ts';
import type { StepOutcome } from '../../../../src/runner/tests/outcome.ts';
import { STEPS } from '../../../../src/course/content/steps.ts';

const RED: StepOutcome = { step: 1, printed: '', tests: [{ title: 'one', further: false, passed: false, message: 'no' }] };
const GREEN: StepOutcome = { step: 1, printed: '', tests: [{ title: 'one', further: false, passed: true }] };

const FILES: readonly Written[] = [{ fingerprint: 'first', file: 'own', allReference: false }];
const LOOK: Look = { files: FILES, gap: 15 };
const SAVED: LoopEvent = { type: 'testing', saved: true, look: LOOK };

const START: LoopState = {
  progress: AT_THE_START,
  code: 'steps',
  files: FILES,
  recording: false,
  testing: false,
  position: 0,
  panel: 'verdict',
  scroll: 0,
  gap: 11,
  hints: [
    { title: 'First', text: 'a' },
    { title: 'Second', text: 'b' },
  ],
};

/** The state after some events, and what the last of them asks for. */
function after(state: LoopState, ...events: (LoopEvent | string)[]): { state: LoopState; todo: readonly Todo[] } {
  let todo: readonly Todo[] = [];
  for (const event of events) ({ state, todo } = reduce(state, typeof event === 'string' ? { type: 'key', name: event } : event));
  return { state, todo };
}

const tested = (outcome: StepOutcome): LoopEvent => ({ type: 'tested', outcome });

describe('a failure before the verdict', () => {
  const failing: LoopEvent = { type: 'failing', test: RED.tests[0]! };

  test('is there while the other tests run, and gone with the verdict or another save', () => {
    const testing = after(START, SAVED, failing).state;
    expect(testing.early).toBe(RED.tests[0]);
    expect(after(testing, tested(RED)).state.early).toBeUndefined();
    expect(after(testing, SAVED).state.early).toBeUndefined();
  });

  test('means nothing when no test runs', () => {
    expect(after(START, tested(GREEN), failing).state.early).toBeUndefined();
  });
});

describe('a busy machine', () => {
  const busy: LoopEvent = { type: 'busy' };

  test.each<[string, LoopEvent]>([
    ['another save', SAVED],
    ['a verdict', tested(GREEN)],
    ['a picture', { type: 'recorded', film: undefined, fault: undefined }],
  ])('is told until there is %s', (_what, event) => {
    const told = after(START, SAVED, busy).state;
    expect(told.busy).toBe(true);
    expect(after(told, event).state.busy).toBeUndefined();
  });
});

describe('a new verdict', () => {
  const film = { frames: [{}] } as never;
  const before = after(START, tested(RED), { type: 'recorded', film, fault: undefined }, { type: 'checked', first: 'a.ts:1  no', count: 1 }).state;

  test.each<[string, LoopEvent]>([['a failure', { type: 'failing', test: RED.tests[0]! }], ['a verdict', tested(GREEN)]])('%s takes away the picture and the type errors of the code before', (_what, event) => {
    const { state } = after(before, SAVED, event);
    expect(state).toMatchObject({ recording: true });
    expect([state.film, state.types]).toEqual([undefined, undefined]);
    expect(after(state, { type: 'recorded', film, fault: undefined }).state).toMatchObject({ recording: false, film });
  });

  test('until it comes, what is on the screen belongs together, and stays', () => {
    expect(after(before, SAVED).state).toMatchObject({ outcome: RED, film, types: { count: 1 } });
  });

  test('closes the page with the small world of the code before, which w does not open meanwhile', () => {
    const drawn = after(START, tested(RED), { type: 'small world', lines: [], open: false }).state;
    expect(after(drawn, 'w').state.panel).toBe('worlds');
    expect(after(drawn, SAVED, 'w').todo).toEqual([{ do: 'look in small worlds' }]);
    expect(after(drawn, SAVED, { type: 'small world', lines: [], open: true }, tested(GREEN)).state.panel).toBe('verdict');
  });

  test('of another step is remembered with the files it is about', () => {
    const { state, todo } = after(START, { type: 'surveyed', step: 3, of: 'third', passed: true });
    expect(state.progress.tested).toEqual({ 3: { of: 'third', passed: true } });
    expect(todo).toEqual([{ do: 'remember' }]);
  });
});

describe('a notice', () => {
  const said = after(START, tested(RED), 'n').state;

  test('is gone with the next key', () => {
    expect(said.notice).toContain('not passing yet');
    expect(after(said, 't').state.notice).toBeUndefined();
  });

  test('is gone with the next save', () => {
    expect(after(said, SAVED).state.notice).toBeUndefined();
  });

  test('stays while the tests run for a reason that is not a save: they do after a catch-up', () => {
    expect(after(said, { ...SAVED, saved: false }, tested(RED)).state.notice).toContain('not passing yet');
  });
});

describe('going on', () => {
  test('n goes to the next step only when this one is done', () => {
    expect(after(START, tested(RED), 'n')).toMatchObject({ todo: [], state: { notice: expect.stringContaining('not passing yet') } });
    expect(after(START, tested(GREEN), 'n').todo).toEqual([{ do: 'go to', step: 2 }]);
  });

  test('a step that turns green stays on the screen', () => {
    const { state, todo } = after(START, tested(RED), tested(GREEN));
    expect(state.progress).toMatchObject({ current: 1, tested: { 1: { of: 'first', passed: true } } });
    expect(todo).toEqual([{ do: 'remember' }]);
  });

  test('a step that turns red again is no longer done', () => {
    expect(after(START, tested(GREEN), tested(RED)).state.progress.tested).toEqual({ 1: { of: 'first', passed: false } });
  });

  test('n does not go on when a save has just broken the step', () => {
    expect(after(START, tested(GREEN), SAVED, { type: 'failing', test: RED.tests[0]! }, 'n').todo).toEqual([]);
  });

  test('l lists the steps, and a number jumps to one', () => {
    expect(after(START, 'l').state.panel).toBe('steps');
    expect(after(START, 'l', '4').todo).toEqual([{ do: 'go to', step: 4 }]);
    expect(after(START, 'l', '9').todo).toEqual([{ do: 'go to', step: 9 }]);
    expect(after(START, '4').todo).toEqual([]);
  });

  test('another step starts with an empty screen', () => {
    const { state, todo } = after(START, tested(RED), { type: 'entered', step: 2, hints: [], look: LOOK });
    expect(state).toMatchObject({ progress: { current: 2 }, testing: true, gap: 15 });
    expect(state.outcome).toBeUndefined();
    expect(todo).toEqual([{ do: 'remember' }, { do: 'test' }]);
  });
});

describe('hints', () => {
  test('come one at a time, and the number is remembered', () => {
    const first = after(START, 'h');
    expect(first).toMatchObject({ state: { panel: 'hint', progress: { hints: { 1: 1 } } }, todo: [{ do: 'remember' }] });
    expect(after(first.state, 'h').state.progress.hints).toEqual({ 1: 2 });
    expect(after(first.state, 'h', 'h').state).toMatchObject({ progress: { hints: { 1: 2 } }, notice: expect.stringContaining('last hint') });
  });

  test('h on another page shows the last hint again, not the next one', () => {
    expect(after(START, 'h', 'escape', 'h').state).toMatchObject({ panel: 'hint', progress: { hints: { 1: 1 } } });
  });

  test('when the step is done, h says why the reference does it so, and takes no hint', () => {
    const done = after({ ...START, why: 'Because.' }, tested(GREEN)).state;
    expect(after(done, 'h').state).toMatchObject({ panel: 'why', progress: { hints: START.progress.hints } });
    expect(after(done, 'h', 'h').state.panel).toBe('verdict');
    expect(after({ ...START, why: 'Because.' }, tested(RED), 'h').state.panel).toBe('hint');
  });

  test('a step without hints says so', () => {
    expect(after({ ...START, hints: [] }, 'h').state).toMatchObject({ panel: 'verdict', notice: 'This step has no hints.' });
  });
});

describe('what cannot be taken back is asked first', () => {
  test.each([['y', [{ do: 'reset' }]], ['n', []], ['x', []], ['escape', []]])('reset: %s', (key, todo) => {
    expect(after(START, 'x', key).todo).toEqual(todo);
  });

  test('older code around the gaps is brought up to date after a yes only', () => {
    const asked = reduce(START, { type: 'outdated' }).state;
    expect(asked.question).toEqual({ ask: 'update' });
    expect(after(asked, 'y').todo).toEqual([{ do: 'update' }]);
    expect(after(asked, 'n')).toMatchObject({ todo: [], state: { notice: 'Nothing was changed. You can run node rumor update later.' } });
  });

  test.each([['3', [{ do: 'catch up', step: 3 }]], ['1', []], ['9', [{ do: 'catch up', step: 9 }]], ['0', []], ['y', []]])('catch up: %s', (key, todo) => {
    expect(after(START, 'c', key).todo).toEqual(todo);
  });

  test('the solution is shown at once when the step is done, and else after a yes', () => {
    expect(after(START, tested(GREEN), 'd').todo).toEqual([{ do: 'read both' }]);
    expect(after(START, tested(RED), 'd')).toMatchObject({ todo: [], state: { question: { ask: 'compare' } } });
    expect(after(START, tested(RED), 'd', 'y').todo).toEqual([{ do: 'read both' }]);
    expect(after(START, tested(RED), 'd', 'q')).toMatchObject({ todo: [], state: { notice: 'The solution stays hidden.' } });
  });

  test('the plain solution is shown at once, and the one with the bonus tasks only after b', () => {
    const open = tested({ ...GREEN, tests: [...GREEN.tests, { title: 'coin: tosses', further: true, passed: false }] });
    expect(after(START, open, 'd').todo).toEqual([{ do: 'read both' }]);
    const read = { type: 'compare', mine: 'mine()', solution: 'hat()', reference: 'floyd()' } as const;
    const shown = (...keys: string[]) => JSON.stringify(panelLines(after(START, open, read, ...keys).state, 80)).match(/\w+\(\)/g);
    expect(shown()).toEqual(['hat()', 'mine()']);
    expect(shown('b')).toEqual(['floyd()', 'mine()']);
    expect(shown('b', 'b')).toEqual(['hat()', 'mine()']);
  });

  test('a save closes every page but that of the tests, for it is the verdict that is wanted', () => {
    const compared = after(START, { type: 'compare', mine: 'a', solution: 'b' }).state;
    expect(after(compared, SAVED).state.panel).toBe('verdict');
    expect(after(compared, { ...SAVED, saved: false }).state.panel).toBe('compare');
    expect(after(START, 't', SAVED).state.panel).toBe('tests');
    const hinted = after(START, 'h', SAVED).state;
    expect(hinted.panel).toBe('verdict');
    expect(after(hinted, 'h').state.progress.hints).toEqual(hinted.progress.hints);
  });

  test('a question about the solution is gone with a save; one that changes files stays', () => {
    expect(after(START, 'd', SAVED).state.question).toBe(undefined);
    expect(after(START, 'x', SAVED).state.question).toEqual({ ask: 'reset' });
  });

  test('ctrl-c leaves even then', () => {
    expect(after(START, 'x', 'ctrl-c').todo).toEqual([{ do: 'quit' }]);
  });
});

describe('pages', () => {
  test.each([['t', 'tests'], ['l', 'steps'], ['?', 'help']])('%s opens %s, and closes it', (key, panel) => {
    expect(after(START, key).state.panel).toBe(panel);
    expect(after(START, key, key).state.panel).toBe('verdict');
    expect(after(START, key, 'escape').state.panel).toBe('verdict');
  });

  test('scroll, and never above the top', () => {
    expect(after(START, 't', 'down', 'down', 'up').state.scroll).toBe(1);
    expect(after(START, 't', 'pagedown', 'pageup', 'up').state.scroll).toBe(0);
    expect(after(START, 't', 'down', 'l').state.scroll).toBe(0);
  });

  test('are turned by space, home and end, and never past the end', () => {
    const press = (state: LoopState, name: string): LoopState => after(state, { type: 'key', name, reach: { page: 20, last: 50 } }).state;
    const presses = (...names: string[]): number => names.reduce(press, { ...START, panel: 'tests' }).scroll;
    expect(presses('space')).toBe(20);
    expect(presses('pagedown', 'space', 'space')).toBe(50);
    expect(presses('end', 'up')).toBe(49);
    expect(presses('end', 'space', 'pageup')).toBe(30);
    expect(presses('end', 'home')).toBe(0);
  });
});

describe('the picture', () => {
  test('advances to its last frame, and stops there', () => {
    const film = { frames: [{}, {}, {}] } as never;
    const shown = after(START, { type: 'recorded', film, fault: undefined }, { type: 'tick' }, { type: 'tick' }, { type: 'tick' });
    expect(shown.state.position).toBe(2);
  });

  test('is taken away when there is none any more', () => {
    const film = { frames: [{}] } as never;
    const { state } = after(START, { type: 'recorded', film, fault: undefined }, { type: 'recorded', film: undefined, fault: { sentence: 'no', round: 1 } });
    expect(state.film).toBeUndefined();
    expect(state.fault?.sentence).toBe('no');
  });

  test('why a run broke off is forgotten when the next verdict comes', () => {
    const { state } = after(START, { type: 'recorded', film: undefined, fault: { sentence: 'no', round: 1 } }, tested(RED));
    expect(state.fault).toBeUndefined();
  });

  test('v asks for the viewer', () => {
    expect(after(START, 'v').todo).toEqual([{ do: 'view' }]);
    const waiting = after(after(START, 'v').state, 'h');
    expect(waiting).toMatchObject({ todo: [], state: { panel: START.panel, progress: START.progress, notice: 'The run is still being recorded. Wait a moment, or press q to quit.' } });
    expect(after(waiting.state, 'v').todo).toEqual([]);
    expect(after(waiting.state, 'q').todo).toEqual([{ do: 'quit' }]);
    const back = reduce(waiting.state, { type: 'viewed', text: '' }).state;
    expect(back.notice).toBeUndefined();
    expect(after(back, 't').state.panel).toBe('tests');
  });
});

describe('what a step asks before the first line is written', () => {
  const LAST: Question = { text: 'When did it stop?', answers: ['soon', 'late', 'never'], right: 'b', because: 'It took long.' };
  const GUESS: Question = { text: 'And now?', answers: ['at once', 'after 10 rounds', 'never'], right: 'b', because: 'So it is.' };
  const untouched: Look = { ...LOOK, files: [{ ...FILES[0]!, file: 'starter' }] };
  const entered = (look = untouched, questions: Questions = { last: LAST, guess: GUESS }): LoopEvent => ({ type: 'entered', step: 1, hints: [], questions, look });
  const asked = (state: LoopState): string => questionLines(state).map(textOf).join('\n');

  test('is first something about the step before, and then a guess that is kept', () => {
    const begun = after(START, entered()).state;
    expect(asked(begun)).toMatch(/From last time: When did it stop\?\n {4}a {2}soon\n/);
    const recalled = after(begun, 'a').state;
    expect(asked(recalled)).toMatch(/The answer is b\. It took long\.[^]*Guess first: And now\?/);
    const { state, todo } = after(recalled, 'c');
    expect([state.progress.guesses, asked(state), todo]).toEqual([{ 1: 'c' }, '', [{ do: 'remember' }]]);
  });

  test('can be skipped, and gives way to the first save', () => {
    const begun = after(START, entered()).state;
    expect(asked(after(begun, 'escape').state)).toContain('And now?');
    expect(asked(after(begun, 'escape', 'escape').state)).toBe('');
    expect(asked(after(begun, SAVED).state)).toBe('');
  });

  test('is asked neither of who has begun nor of who has guessed, unless they press p', () => {
    expect(asked(after(START, entered(LOOK)).state)).toBe('');
    const guessed = after(START, entered(), 'escape', 'a', entered()).state;
    expect(asked(guessed)).toBe('');
    expect(asked(after(guessed, 'p').state)).toContain('And now?');
    // What it answers elsewhere, c does again when nothing is asked.
    expect(after(guessed, 'c').state.question).toEqual({ ask: 'catch up' });
  });

  test('stands beside what is right when the step is done, and not before', () => {
    const told = (state: LoopState): string[] => guessLines(state).map(textOf);
    const guessed = after(START, entered(), 'escape', 'a').state;
    expect(told(after(guessed, tested(RED)).state)).toEqual([]);
    expect(told(after(guessed, tested(GREEN)).state)).toEqual(['  you guessed: a) at once', '  The answer is b. So it is.']);
    const right = after(START, entered(), 'escape', 'b', tested(GREEN)).state;
    expect(told(right)[1]).toBe('  Correct. So it is.');
    expect(told(after(START, entered(), 'escape', tested(GREEN)).state)).toEqual(['  The lesson asked: And now?', '  The answer is b. So it is.']);
    const before = { ...right, progress: { ...right.progress, guesses: { 1: 'About 12' } } };
    expect(told(before)[0]).toBe('  you guessed: About 12');
  });
});

describe('a step that is written in part', () => {
  const gap = (name: string, line: number): OpenGap => ({ name, line, todo: `TODO step 01: ${name}`, about: `What ${name} is for.` });
  const gaps = { gaps: ['one', 'two', 'three'], open: [gap('two', 20), gap('three', 30)] };
  const shuffled = { one: ['a', 'b'], two: ['c', 'd'], three: ['e', 'f'] };
  const titles = (state: LoopState): string[] => currentHints(state).map(({ title }) => title);

  test('is at the next gap when what is written holds, and else at the last one written', () => {
    const begun = { ...START, shuffled };
    expect(titles(after(begun, tested({ ...GREEN, gaps })).state)).toEqual(['First', 'Second', 'The lines of two, shuffled']);
    expect(titles(after(begun, tested({ ...RED, gaps })).state).at(-1)).toBe('The lines of one, shuffled');
    expect(titles(after(begun, tested(RED)).state).at(-1)).toBe('The lines of three, shuffled');
  });

  test('is not done, whatever passes', () => {
    const { state } = after(START, tested({ ...GREEN, gaps }), 'n');
    expect(state).toMatchObject({ progress: { tested: { 1: { passed: false } } }, notice: expect.stringContaining('not passing yet') });
  });
});

describe('after the last step', () => {
  const LAST: LoopState = { ...START, progress: { ...AT_THE_START, current: STEPS.length, rounds: 40 }, files: STEPS.map(({ folder }) => ({ fingerprint: folder, file: 'own', allReference: false })) };
  const green = after(LAST, { type: 'tested', outcome: { ...GREEN, step: STEPS.length } }).state;

  test('n asks for a page of what was built, and closes it again', () => {
    expect(after(LAST, tested(RED), 'n').todo).toEqual([]);
    expect(after(green, 'n').todo).toEqual([{ do: 'end' }]);
    const ended = after(green, { type: 'ended', written: 61 }).state;
    const page = endLines(ended).map(textOf).join('\n');
    expect(page).toContain(`You built: ${STEPS.at(-1)!.title.toLowerCase()}.`);
    expect(page).toContain('61 lines written, 1 tests passed, 40 rounds simulated.');
    expect(page).toContain('docs/next-steps.md');
    expect(after(ended, 'n').state.panel).toBe('verdict');
  });

  test('rounds are counted as they are recorded', () => {
    const film = { frames: [1, 2, 3] } as unknown as Recording;
    expect(after(LAST, { type: 'recorded', film, fault: undefined }).state.progress.rounds).toBe(42);
  });
});

describe('a step that turns green', () => {
  const [red, green]: LoopEvent[] = [RED, GREEN].map((outcome) => ({ type: 'tested', outcome }));
  const LAST = { ...START, progress: { ...AT_THE_START, current: 8 } };

  test('starts the cluster if it is the last one, and only once', () => {
    expect(after(LAST, red!, green!).todo).toContainEqual({ do: 'finale' });
    for (const { todo } of [after(START, red!, green!), after(LAST, green!), after(LAST, red!, green!, green!), after(LAST, red!, green!, red!, green!)]) {
      expect(todo).toEqual([{ do: 'remember' }]);
    }
  });

  test('closes the list of tests that was open for its failure', () => {
    expect([red!, green!].map((now) => after(START, red!, 't', SAVED, now).state.panel)).toEqual(['tests', 'verdict']);
  });

  test('is doubted if a small world fails, until the next verdict', () => {
    const found: LoopEvent = { type: 'small world', lines: [], open: false };
    const told = (...events: LoopEvent[]): string => doubtLines(after(START, ...events).state).map(textOf).join();
    expect(told(green!, found)).toContain('a case that the tests miss. Press w to see it');
    expect([told(red!, found), told(green!, found, green!), told(green!, { ...found, open: true })]).toEqual(['', '', '']);
  });
});
