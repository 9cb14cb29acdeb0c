import { expect, test } from 'vitest';
import { fillGaps, starterOf } from '../../../src/course/content/gaps.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { ALL_STEPS, STEPS } from '../../../src/course/content/course-steps.ts';
import { featuredScenario } from '../../../src/course/content/step-runs.ts';
import type { WatchEvent } from '../../../src/watch/session/reduce.ts';
import { runToView, standardRun } from '../../../src/watch/actions/view-run.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { explainedBy, failing, FAILURE, openSession, tested } from './fake-session.ts';

const IN_A_RUN = {
  ...FAILURE,
  ...explainedBy({ ...FAILURE.explanation!, replay: 'node rumor play 2 --seed 7 --round 4 --node 3' }),
};
const after = (...tests: (typeof FAILURE)[]) => openSession({ step: 2 }).after(tested({ step: 2, printed: '', tests }));

test('v opens the run of the failure on the screen, where it broke', () => {
  expect(runToView(after(IN_A_RUN, FAILURE).session.state)).toMatchObject({
    which: 'failing run',
    request: { step: 2, scenario: { seed: 7 } },
    spot: { round: 4, node: 3 },
  });
});

test('a failure that has no run does not borrow that of a later failure', () => {
  expect(runToView(after(FAILURE, IN_A_RUN).session.state)).toMatchObject({
    which: 'standard run',
    request: { scenario: featuredScenario(STEPS[1]!) },
  });
});

test('an early failure opens its run too', () => {
  expect(runToView(after(FAILURE).save().after(failing(IN_A_RUN)).session.state).which).toBe('failing run');
});

test('step 10 plays the application that fails, or else the one edited last, or else the last one written', () => {
  const solution = solutionOf(ROOT, ALL_STEPS[9]!);
  const starter = starterOf(solution, 10);
  const written = (count: number) => fillGaps(starter, (_, index) => (index < count ? ['return app;'] : undefined));
  const appAfter = (source: string, ...events: WatchEvent[]) =>
    standardRun(openSession({ step: 10, source }).after(...events).session.state).app;
  expect([0, 1, 2, 3].map((count) => appAfter(written(count)))).toEqual(['counter', 'counter', 'cart', 'profile']);
  expect(appAfter(written(3), failing({ ...FAILURE, exercises: ['createCart'] }))).toBe('cart');
  expect(appAfter(written(1), failing({ ...FAILURE, exercises: ['createCart'] }))).toBe('counter');

  const edited = openSession({ step: 10, source: written(3) }).save(written(3).replace('return app', 'return mine'));
  expect(standardRun(edited.session.state).app).toBe('counter');
  expect(standardRun(edited.save().session.state).app).toBe('counter');
});
