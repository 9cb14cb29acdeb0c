import { expect, test } from 'vitest';
import { EndlessError } from '../../../../src/host/watchdog/cpu-limit.ts';
import { isRepeatable } from '../../../../src/learner/progress/listed-results.ts';

test.each([
  ['returned []', true],
  [new EndlessError(2000, 0).message, false],
])('a failure in which the code %s is repeatable: %s', (message, expected) => {
  const tests = [{ title: 'selects peers', further: false, passed: false, message }];
  expect(isRepeatable({ step: 1, tests, printed: '' })).toBe(expected);
});
