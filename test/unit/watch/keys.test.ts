import { expect, test } from 'vitest';
import { CLUSTER_KEYS } from '../../../src/cluster/live.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { questionsOf } from '../../../src/course/content/read-questions.ts';
import { ALL_STEPS } from '../../../src/course/content/steps.ts';
import { shortcutsOn } from '../../../src/watch/actions/shortcuts.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { available, keysOf } from '../../../src/terminal/bindings.ts';
import { EVENT_KEYS } from '../../../src/terminal-viewer/events/page.ts';
import { VIEWER_KEYS } from '../../../src/terminal-viewer/playing/viewer-keys.ts';
import { runOf } from '../recording/step-runs.ts';
import { found, GREEN, openSession, RED, tested } from './fake-session.ts';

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

test.each(ALL_STEPS)('no page of step $number gives a key two meanings, or lists it twice', ({ number }) => {
  for (const outcome of [GREEN, RED]) {
    for (const path of ['', 'd', 'h', 'l', 'm', 'p', 't', 'b', 'ba', 'baq', ...(number === 7 ? ['g', 'g1'] : [])]) {
      const watch = open(number, outcome)
        .resize(300, 30)
        .after(...path.split(''));
      const { state, page, home, prompt } = watch.session.view;
      expect(collisionsIn(available(shortcutsOn(watch.draw().layout), state))).toEqual([]);
      expect(collisionsIn(available((page ?? home).bindings ?? [], state))).toEqual([]);
      const menu = prompt === undefined ? watch.screen().split('\n').at(-1)!.trim().split('  ') : [];
      expect(collisionsIn(menu.map((entry) => ({ keys: entry.split(' ')[0]!.split('/') })))).toEqual([]);
    }
  }
});

test('the Compare page lists what b does there', () => {
  const watch = open(4).after('d');
  expect(watch.screen()).toContain('b bonus answers');
  expect(watch.screen()).not.toContain('break it');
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
  const watch = open(5).resize(81, 10).after('?', 'space');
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
