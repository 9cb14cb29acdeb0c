import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { followLearner } from '../../../src/watch/session/follow-learner.ts';
import { GREEN, openSession, RED, tested } from './fake-session.ts';

const MOVE = [ALL_STEPS[2], { opensEditor: false }];

/** Saves these steps' files while step 2 is open. Step 5 and later are starters. */
function save(numbers: readonly number[], wasPassing: boolean) {
  const watch = openSession({ step: 2, files: ['own', 'own', 'own', 'own'] }).save();
  const steps = numbers.map((number) => ALL_STEPS[number - 1]!);
  followLearner(watch.session, steps, wasPassing);
  return watch;
}

test('saving the next step moves there at once if this one passes', () => {
  expect(save([3], true).host.goTo.mock.calls).toEqual([MOVE]);
});

test('saving both steps moves only if this one still passes', () => {
  expect(save([2, 3], true).after(tested(RED)).host.goTo).not.toHaveBeenCalled();
  const watch = save([2, 3], true).after(tested(GREEN), tested(GREEN));
  expect(watch.host.goTo.mock.calls).toEqual([MOVE]);
  expect(watch.screen()).not.toContain('You saved');
});

test('a pass after a later save does not move', () => {
  expect(save([3], false).save().after(tested(GREEN)).host.goTo).not.toHaveBeenCalled();
});

test.each([
  [3, RED],
  [1, GREEN],
  [4, GREEN],
])('saving step %i says how to get there', (number, outcome) => {
  const watch = save([number], outcome === GREEN).after(tested(outcome));
  expect(watch.resize(81, 10).screen()).toContain(`You saved step ${number}, but this is step 2. Press l`);
  expect(watch.host.goTo).not.toHaveBeenCalled();
});

test.each([[[2]], [[]], [[3, 4]], [[5]]])('a change to steps %j is not a move by the learner', (numbers) => {
  const watch = save(numbers, true).after(tested(GREEN));
  expect(watch.session.view.notice).toBeUndefined();
  expect(watch.host.goTo).not.toHaveBeenCalled();
});
