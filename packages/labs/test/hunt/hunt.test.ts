import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { failureLines } from '../../hunt/render.ts';
import { SEARCH_SCENARIOS } from '../../hunt/scenarios.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { mistakeSource } from '../../../../test/unit/support/variants.ts';
import { counterexampleFor } from './search-source.ts';

/** Enough to reach every kind of scenario while staying fast. */
const STATES = 300;

const stepNumbered = (number: number): Step => STEPS[number - 1]!;

test.each(Object.keys(SEARCH_SCENARIOS).map(Number))(
  'the solution for step %i satisfies every invariant',
  async (number) => {
    const step = stepNumbered(number);
    expect(await counterexampleFor(step, solutionOf(ROOT, step), STATES)).toBeUndefined();
  },
);

test.each([
  [3, 'Compares the versions with `>`,', 'tie'],
  [4, 'Judges by what it knew before the push', 'second-sender'],
  [4, 'Drops all rumors when one has cooled', 'messages-that-cross'],
  [5, 'An ack counts only if the target', 'ack-via-proxy'],
  [6, 'The timer kills, denied or not', 'ignored-refutation'],
])('step %i: "%s …" produces a short sequence diagram', async (number, title, name) => {
  const step = stepNumbered(number);
  const failure = await counterexampleFor(step, mistakeSource(step, title));
  await expect(`${failureLines(failure!).map(textOf).join('\n')}\n`).toMatchFileSnapshot(`golden/${name}.txt`);
});

test('reports invalid return values and leaked state', async () => {
  const step = stepNumbered(2);
  const throwing = await counterexampleFor(step, mistakeSource(step, 'Returns nothing when there is nothing to do'));
  expect(throwing).toMatchObject({
    node: 1,
    actual: expect.stringMatching(/^handle\(.*returned undefined; it must return an array of effects/),
  });
  expect(throwing!.invariant).toBeUndefined();
  const sharing = await counterexampleFor(step, mistakeSource(step, 'Copies the list, and not the updates in it'));
  expect(sharing!.actual).toContain('sends its stored update instead of a copy');
});
