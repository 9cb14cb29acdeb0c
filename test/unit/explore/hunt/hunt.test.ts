import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS, type Step } from '../../../../src/course/content/steps.ts';
import { failureLines } from '../../../../src/explore/hunt/render.ts';
import { SMALL_WORLDS } from '../../../../src/explore/hunt/worlds.ts';
import { textOf } from '../../../../src/terminal/line.ts';
import { ROOT } from '../../support/cli.ts';
import { mistaken } from '../../support/variants.ts';
import { failureOf } from './small-code.ts';

/** Enough to come to each kind of world, and quick. */
const STATES = 300;

const stepNumbered = (number: number): Step => STEPS[number - 1]!;

test.each(Object.keys(SMALL_WORLDS).map(Number))('the solution of step %i keeps every promise', async (number) => {
  const step = stepNumbered(number);
  expect(await failureOf(step, solutionOf(ROOT, step), STATES)).toBeUndefined();
});

test.each([
  [3, 'Compares the versions with `>`,', 'tie'],
  [4, 'Judges by what it knew before the push', 'second-caller'],
  [4, 'Drops all rumors when one has cooled', 'messages-that-cross'],
  [5, 'An ack counts only if the target', 'ack-through-a-helper'],
  [6, 'The timer kills, denied or not', 'denied-in-vain'],
])('step %i: "%s …" is drawn as a few arrows', async (number, title, name) => {
  const step = stepNumbered(number);
  const failure = await failureOf(step, mistaken(step, title));
  await expect(`${failureLines(failure!).map(textOf).join('\n')}\n`).toMatchFileSnapshot(`golden/${name}.txt`);
});

test('code that throws, or has changed what others were told, is told as that', async () => {
  const step = stepNumbered(2);
  const throwing = await failureOf(step, mistaken(step, 'Returns nothing when there is nothing to do'));
  expect(throwing).toMatchObject({
    node: 1,
    did: expect.stringMatching(/^handle\(.*returned undefined; it must return an array of effects/),
  });
  expect(throwing!.promise).toBeUndefined();
  const sharing = await failureOf(step, mistaken(step, 'Copies the list, and not the updates in it'));
  expect(sharing!.did).toContain('sends its stored update instead of a copy');
});
