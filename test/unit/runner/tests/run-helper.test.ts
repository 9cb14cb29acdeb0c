import { expect, test } from 'vitest';
import { createNode } from '../../../../solutions/02-push/push.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { run } from '../../../support/run.ts';

test.each(ALL_STEPS)('run uses the scenario of step $number, and offers its replay', ({ number, run: scenario }) => {
  const result = run(number, createNode, { seed: 5 });
  expect(result.scenario).toMatchObject(scenario);
  expect(result.replay()).toBe(`node rumor play ${number} --seed 5`);
});

test('run says where to register an unknown step', () => {
  const number = ALL_STEPS.length + 1;
  expect(() => run(number, createNode)).toThrow(`The test runs step ${number}, which course-order.txt does not name.`);
});
