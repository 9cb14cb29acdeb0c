import { expect, test } from 'vitest';
import { COUNTER, openingFrames } from '../../../src/course/content/applications.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { APPLICATIONS_STEP } from '../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { entry, failing, FAILURE, GREEN, openSession, tested } from './fake-session.ts';

const files = Array<'own'>(10).fill('own');

test('a passing counter is rewarded, offers its experiment, and leads to the obvious cart', () => {
  const open = ['createCart', 'createProfile'].map((name) => ({ name, line: 1, todo: 'TODO', about: '' }));
  const lesson = { experiments: experimentsOf(ROOT, APPLICATIONS_STEP) };
  const watch = openSession({ step: 10, files, lesson }).resize(81, 10);
  const outcome = { ...GREEN, step: 10, gaps: { gaps: ['createCounter', 'createCart', 'createProfile'], open } };
  const waiting = { ...FAILURE, failure: { kind: 'todo', step: 10, text: 'TODO' } } as const;
  expect(watch.after(tested({ ...outcome, tests: [waiting] })).words()).not.toContain('Your counter passes');
  watch.after(tested(outcome));
  expect(watch.after('return').words()).toContain('Your counter passes.');
  expect(watch.after(entry('Break it')).words()).toContain('Experiment: crash before gossip');
  expect(watch.after('q', 'return').words()).toContain('The obvious shopping cart');
  expect(watch.after('return').words()).not.toContain('Your counter passes');
});

test("e steps through a failure's history", () => {
  const input = { printed: [], printedCount: 0, picture: { frames: openingFrames(COUNTER) } };
  const watch = openSession({ step: 10, files }).after(failing({ ...FAILURE, input }));
  expect(watch.words()).toContain('replica 0: wrong');
  expect(watch.after('e').words()).toContain('Replica 0 takes a like.');
});
