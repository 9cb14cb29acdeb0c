import { expect, test } from 'vitest';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';
import { entry, found, GREEN, openSession, RED, tested } from '../../../../test/unit/watch/fake-session.ts';
import { extension } from '../../watch/extension.ts';

const COUNTEREXAMPLE = found({ counterexample: { failure: { kind: 'todo', text: 'the counterexample' } } as never });

const open = (step: number, outcome = GREEN) =>
  openSession({ step, extensions: [extension] }).after(tested({ ...outcome, step }));

test('the menu opens a counterexample that the tests miss, and a save closes it', () => {
  const watch = open(2).after(COUNTEREXAMPLE);
  expect(watch.screen()).toContain('a case that the tests miss');
  expect(watch.after(entry(ENTRIES.counterexample)).screen()).toContain('the counterexample');
  watch.host.request.mockImplementation(() => undefined);
  expect(watch.save().after(entry(ENTRIES.counterexample)).screen()).not.toContain('the counterexample');
  expect(watch.host.request).toHaveBeenCalledOnce();
});

test('the paper is offered once step 04 passes, and the scorecard in step 09 even before', () => {
  expect(open(4).entries()).toContain(ENTRIES.paper);
  expect(open(4, RED).entries()).not.toContain(ENTRIES.paper);
  expect(open(9, RED).entries()).toContain(ENTRIES.scorecard);
});
