import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { featuredScenario } from '../../../../src/course/content/step-runs.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { mistakesOf, styledSolution } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { harmIn } from '../../../../src/recording/story/harm.ts';
import { chooseHarmedRun } from '../../../../src/runner/recording/choose-run.ts';
import { recordRun } from '../../../../src/runner/recording/record-run.ts';
import type { Scenario } from '../../../../src/sim/scenario.ts';
import { compileStep } from '../events/load-source.ts';
import { NODE } from '../../../../src/runner/jobs/node-runtime.ts';

/** Returns a function that gives the condition of the chosen run, and its harm. */
function judge(step: Step, source: string) {
  const loadDemo = compileStep(step.number, source);
  return async (changes: Partial<Scenario> = {}) => {
    const request = {
      step: step.number,
      code: ROOT,
      scenario: { ...featuredScenario(step), ...changes },
      trace: false,
    };
    const record = (each: typeof request) => recordRun(NODE, each, { loadDemo, onRound() {} });
    const recording = await record(await chooseHarmedRun(request, record));
    return [recording.condition, harmIn(recording, step.improves)];
  };
}

test.each([
  [2, 'Drops peer 0 as falsy', 'other keys spread too', 'The rumor is missing on 1 node.'],
  [2, 'Replies to every push with its full state', undefined, 'The code floods the network.'],
  [3, 'Lets the lower writer ID win a tie', undefined, 'The nodes agree on the wrong value.'],
  [3, 'Lets a higher writer ID beat', 'a lower node overwrites the value', '39 nodes lack the right value.'],
  [3, 'Considers an update newer than itself', undefined, undefined],
  [4, 'Never stores the incremented counter', undefined, 'The rumor never cools.'],
  [4, 'Assumes that every incoming update', undefined, 'An error stops the run in round 7.'],
  [5, 'Ignores acks relayed by a proxy', 'one link is bad', '2 live nodes are declared dead.'],
  [5, 'Never records the probe in progress', undefined, '39 nodes miss a crash.'],
  [5, 'Can pick the target as its own proxy', undefined, undefined],
  [8, 'Retries only the first seed node', 'the first seed is down', 'Node 7 never joins.'],
  [8, 'Asks each seed once', 'the seeds are out of reach at first', 'Node 7 never joins.'],
  [8, 'Sends whole updates in its digest', undefined, 'Node 39 never joins.'],
  [
    8,
    'Leaves with the incarnation it joined with',
    'a member leaves after a refutation',
    'No peer learns that 5 left.',
  ],
  [8, 'Writes its leave update to its own node', undefined, 'No peer learns that 5 left.'],
  [8, 'Sends what its node holds after storing', undefined, 'No peer learns that 5 left.'],
  [8, 'Forgets that the type is a field', undefined, 'Node 39 never joins.'],
])('step %i: %s', async (number, title, ...expected) => {
  const step = ALL_STEPS[number - 1]!;
  const { source } = mistakesOf(ROOT, step).find((mistake) => mistake.title.startsWith(title))!;
  expect(await judge(step, source!)()).toEqual(expected);
});

test.each([...ALL_STEPS.slice(1, 5), ALL_STEPS[7]!])(
  'no run of step $number harms a correct solution',
  async (step) => {
    const styled = (['plain', 'unusual'] as const).map((style) => styledSolution(ROOT, step, style)!);
    for (const run of [solutionOf(ROOT, step), ...styled].map((source) => judge(step, source))) {
      for (const seed of [featuredScenario(step).seed, 101, 102]) {
        expect(await run({ seed })).toEqual([undefined, undefined]);
      }
    }
  },
);

test.each([
  [6, { suspicionTimeout: 1 }, /live nodes are declared dead/],
  [7, { repairEvery: 1000 }, /live nodes stay declared dead/],
])("step %i's run is unharmed, but not with %j", async (number, changes, harm) => {
  const step = ALL_STEPS[number - 1]!;
  const run = judge(step, solutionOf(ROOT, step));
  expect(await run()).toEqual([undefined, undefined]);
  expect((await run(changes))[1]).toMatch(harm);
});
