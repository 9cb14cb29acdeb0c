import { expect, test } from 'vitest';
import type { OwnTest } from '../../../src/runner/tests/own-tests.ts';
import { entry, FAILURE, found, GREEN, openSession, recording, RED, tested } from './fake-session.ts';
import { ENTRIES } from '../../../src/course/content/menu-entries.ts';

function failure(title: string, seed: number): OwnTest {
  const run = { seed, replay: `node rumor play 2 --seed ${seed} --round 4 --node 1` };
  return { id: title, title, state: 'failed', message: 'expected 1 to be 2', run };
}

const tests = [failure('my first', 7), failure('my second', 8)];
const OWN = found({ ownTests: { tests, printed: '' } });

test("while the step fails, the learner's own failures are only counted", () => {
  const watch = openSession().resize(81, 7).after(tested(RED));
  const withoutMenu = (): string[] => watch.screen().split('\n').slice(0, -1);
  const before = withoutMenu();
  watch.after(OWN);
  expect(withoutMenu()).toEqual(before);
  const screen = watch.resize(81, 30).screen();
  expect(screen).toContain(FAILURE.title);
  expect(screen).toContain('Your tests: 0 passing, 2 failing');
  expect(screen).not.toContain('my first');
});

test('once the step passes, the first failure is explained, and progress is unchanged', () => {
  const watch = openSession().resize(81, 10).after(tested(GREEN));
  const { progress } = watch.session.state;
  expect(watch.after(OWN).words()).toContain('x my first expected 1 to be 2 seed 7');
  expect(watch.session.state.progress).toEqual(progress);
});

test('the list opens the run of any failure', async () => {
  const { host } = openSession({ code: 'solutions' }).after(tested(RED), OWN, entry(ENTRIES.ownTests), 'right', 'v');
  host.record.mockResolvedValue({ printed: '', film: recording() });
  await new Promise(setImmediate);
  expect(host.view.mock.lastCall![0]).toMatchObject({
    request: { scenario: { seed: 8 } },
    spot: { round: 4, node: 1 },
  });
});

test('the examples run on request, and appear only in the list', () => {
  const watch = openSession().after(tested(GREEN), entry(ENTRIES.ownTests));
  expect(watch.host.runExamples).toHaveBeenCalledOnce();
  watch.after(found({ ownTests: { tests, printed: '', areExamples: true } }));
  expect(watch.screen()).toContain('Example tests: 0 passing, 2 failing');
  expect(watch.after('q').screen()).not.toMatch(/failing|my first|my tests/);
});
