import { expect, test } from 'vitest';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const DECISIONS = ALL_STEPS.flatMap((step) => experimentsOf(ROOT, step).filter(isDecision));

test.each(DECISIONS)('"$title" states its loss, its own k, and when a node crashes or a link fails', (decision) => {
  const { run, prompt, setup } = decision;
  const { loss, k, faults } = runForArguments(run, 'solutions').request.scenario;
  const rounds = faults.filter(({ type }) => type === 'crash' || type === 'link').map(({ at }) => at);
  const wanted = [...rounds, ...(loss > 0 ? [100 * loss] : []), ...(run.includes('--k') ? [k] : [])];
  expect(setup).not.toBe('');
  expect(`${prompt} ${setup}`.match(/\d+/g)!.map(Number)).toEqual(expect.arrayContaining(wanted));
});
