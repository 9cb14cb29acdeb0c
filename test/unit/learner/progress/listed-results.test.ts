import { expect, test } from 'vitest';
import { EndlessError } from '../../../../src/host/watchdog/cpu-limit.ts';
import { isRepeatable, reusableResults, saveResults } from '../../../../src/learner/progress/listed-results.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

test.each([
  ['returned []', true],
  [new EndlessError(2000, 0).message, false],
])('a failure in which the code %s is repeatable: %s', (message, expected) => {
  const tests = [{ title: 'selects peers', further: false, passed: false, message }];
  expect(isRepeatable({ step: 1, tests, printed: '' })).toBe(expected);
});

test('a run that had trouble is not repeatable', () => {
  expect(isRepeatable({ step: 1, tests: [], printed: '', trouble: { message: 'ran out of memory' } })).toBe(false);
});

test.each([
  ['now', 'done'],
  ['earlier', undefined],
])('a pass for the fingerprint "%s" is listed as %s', (of, summary) => {
  const files = [{ fingerprint: 'now', file: 'own', allReference: false }] as const;
  const root = temporaryFolder();
  expect(reusableResults(root, files, { 1: { of, passed: true } }).get(1)?.summary).toBe(summary);
  saveResults(root, new Map([[1, { of, passed: true, summary: 'done' }]]));
  expect(reusableResults(root, files, {}).get(1)?.summary).toBe(summary);
});
