import { expect, test } from 'vitest';
import { concludeFinale, FINALE } from '../../../../src/course/content/finale.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { runOf } from '../../recording/step-runs.ts';

const [run, baseline] = await Promise.all(
  [FINALE.run, FINALE.baseline].map((args) => {
    const { step, scenario } = runForArguments(args.split(' '), 'solutions').request;
    return runOf(step, scenario);
  }),
);

test('the two runs of the finale differ only in anti-entropy', () => {
  expect(run!.scenario).toEqual(baseline!.scenario);
  expect(run!.features).toEqual([...baseline!.features, 'sync']);
  expect(concludeFinale(run!, baseline!)).toMatch(/reached all 97 .* reached 80 of 97 live nodes\.$/);
});

test('the finale calls it luck if rumors alone reached every node', () => {
  expect(concludeFinale(run!, run!)).toContain('reached all 97 live nodes. That was luck');
});
