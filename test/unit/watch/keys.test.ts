import { expect, test } from 'vitest';
import { CLUSTER_KEYS } from '../../../src/cluster/live.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { questionsOf } from '../../../src/course/content/read-questions.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { bindingsOn, WATCH_KEYS } from '../../../src/watch/actions/shortcuts.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { keysOf, nameOf } from '../../../src/terminal/bindings.ts';
import { EVENT_KEYS } from '../../../src/terminal-viewer/events/page.ts';
import { VIEWER_KEYS } from '../../../src/terminal-viewer/playing/viewer-keys.ts';
import { runOf } from '../recording/step-runs.ts';
import { COMPARE, found, GREEN, KEYS, openSession, RED, tested, TESTS } from './fake-session.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';
import { textOf } from '../../../src/platform/text/line.ts';

const recorded = found({ simulation: { recording: await runOf(5) } });

function collisionsIn(bindings: readonly Parameters<typeof keysOf>[0][]): string[] {
  return bindings.flatMap(keysOf).filter((key, index, all) => all.indexOf(key) !== index);
}

function open(number: number, outcome = GREEN) {
  const step = ALL_STEPS[number - 1]!;
  const lesson = { experiments: experimentsOf(ROOT, step), questions: questionsOf(ROOT, step), notes: 'Notes' };
  return openSession({ step: number, files: ALL_STEPS.map(() => 'own'), lesson }).after(tested(outcome), recorded);
}

test.each(Object.entries({ VIEWER_KEYS, EVENT_KEYS, CLUSTER_KEYS }))('%s give each key one meaning', (_, keys) => {
  expect(collisionsIn(keys)).toEqual([]);
});

test('a letter has one meaning on every screen', () => {
  const meanings = new Map<string, Set<string>>();
  for (const binding of [...WATCH_KEYS, ...VIEWER_KEYS, ...EVENT_KEYS, ...CLUSTER_KEYS]) {
    for (const key of binding.keys.filter((each) => /^[a-pr-z]$/i.test(each))) {
      meanings.set(key, new Set([...(meanings.get(key) ?? []), binding.help]));
    }
  }
  expect([...meanings].filter(([, helps]) => helps.size > 1)).toEqual([]);
});

test('watch mode has ten keys', () => {
  expect(new Set(WATCH_KEYS.map(nameOf)).size).toBe(10);
});

test.each(ALL_STEPS)('no page of step $number gives a key two meanings, or lists it twice', ({ number }) => {
  for (const outcome of [GREEN, RED]) {
    for (const moves of [[], ['h'], [COMPARE], [TESTS], ['return'], ['return', 'return'], ['l', 'f', 'return']]) {
      const watch = open(number, outcome)
        .resize(300, 30)
        .after(...moves);
      const { view } = watch.session;
      const keys = bindingsOn(view, watch.draw().layout).map((binding) => ({ keys: binding.keys.slice(0, 1) }));
      expect(collisionsIn(keys).filter((key) => key !== 'up')).toEqual([]);
      const footer = view.prompt === undefined ? watch.screen().split('\n').at(-1)!.trim().split('  ') : [];
      expect(collisionsIn(footer.map((text) => ({ keys: text.split(' ')[0]!.split('/') })))).toEqual([]);
    }
  }
});

test('the menu lists only what applies, and leaves the page below it open', () => {
  const [passing, failing] = [open(4).entries(), open(4, RED).entries()];
  expect(passing).toEqual(expect.arrayContaining([ENTRIES.bypass, 'Break it: let every node write']));
  expect(failing.filter((name) => !passing.includes(name))).toEqual([ENTRIES.guess]);
  expect(failing).not.toContain(ENTRIES.bypass);
  const deciding = open(4).after('return');
  const { page } = deciding.session;
  expect(deciding.after('?', 'down', 'q').session.page).toBe(page);
});

test('an entry that no longer applies does nothing', () => {
  const watch = open(8).after('?', { type: 'tested', outcome: RED }, 'return');
  expect(watch.host.runCluster).not.toHaveBeenCalled();
  expect(watch.words()).toContain('no longer applies');
});

test('every row of a list can be reached at 81x10', () => {
  const watch = open(4).resize(81, 10).after('l', 'pageup', 'pageup');
  for (const row of watch.session.prompt!.list!.rows) {
    expect(watch.screen()).toContain(`>${textOf(row)}`);
    watch.after('down');
  }
});

test('a run before a decision fast-forwards, and Space asks for its story', () => {
  const watch = open(5).resize(81, 10);
  const afterPlaying = (milliseconds: number) => {
    watch.session.play('standard', milliseconds);
    return watch.screen();
  };
  expect(afterPlaying(100)).toContain('Fast-forwarding');
  expect(afterPlaying(5000)).toMatch(/know that node 17 is dead/);
  expect(watch.resize(100, 10).screen()).toContain('space replay');
  watch.resize(81, 10).after('space');
  expect(afterPlaying(5500)).toContain('Node 17 crashes');
  watch.after('space');
  expect(afterPlaying(9000)).toContain('Node 17 crashes');
  expect(watch.after('right').screen()).toContain('gets no ack');
});

test('a run does not play behind another page, where Space scrolls', () => {
  const watch = open(5).resize(81, 10).after(KEYS, 'space');
  expect(watch.draw().layout.run).toBeUndefined();
  expect(watch.draw().layout.position).toBeGreaterThan(0);
});

test('a failure in a later round is reported while the first rounds still play', async () => {
  const recording = await runOf(5);
  const fault = { round: 20, sentence: 'node 3, round 20: handle did not return' };
  const watch = openSession()
    .resize(81, 10)
    .after(tested(GREEN), { type: 'recorded', run: 'standard', recording: { ...recording, isGrowing: true } });
  watch.session.play('standard', 100);
  watch.after(found({ simulation: { recording: { ...recording, fault }, fault } }));
  expect(watch.screen()).toMatch(/and gets an ack[^]*did not return/);
});
