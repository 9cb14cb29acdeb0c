import { expect, test } from 'vitest';
import { gapToHint } from '../../../../src/runner/tests/hint-choice.ts';
import { firstFailure, type StepOutcome, type TestOutcome } from '../../../../src/runner/tests/outcome.ts';
import { FAILURE, RED } from '../../watch/fake-session.ts';

const WRONG: TestOutcome = { ...FAILURE, title: 'pings the next peer', exercises: ['startProbe'] };
const CRASH: TestOutcome = {
  ...FAILURE,
  title: 'ignores a stale timer',
  exercises: ['askOthers'],
  explanation: undefined,
  hasThrown: true,
  message: "TypeError: Cannot destructure property 'target' of 'this.probe' as it is undefined.",
};

function outcomeOf(...tests: TestOutcome[]): StepOutcome {
  return { ...RED, step: 5, tests };
}

test("a crash comes before another gap's failure, and the hint is about the gap that crashed", () => {
  expect(firstFailure(outcomeOf(WRONG, CRASH))).toBe(CRASH);
  expect(gapToHint(outcomeOf(WRONG, CRASH), '')).toBe('askOthers');
});

test('a failure of the same gap stays first, because its test explains the mistake', () => {
  expect(firstFailure(outcomeOf(WRONG, { ...CRASH, exercises: ['startProbe'] }))).toBe(WRONG);
});
