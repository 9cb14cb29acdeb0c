import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { readerOf } from '../../../../src/course/content/test-files.ts';
import { fingerprintOf } from '../../edition/solution-cache.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';

/** The numbers of the steps whose recordings are outdated once `added` is appended to step 04's solution. */
function outdatedBy(added: string) {
  const read = readerOf(ROOT);
  const changed = (name: string) => (name === `solutions/${fileOf(ALL_STEPS[3]!)}` ? read(name) + added : read(name));
  const outdated = ALL_STEPS.filter((step) => fingerprintOf(step, read) !== fingerprintOf(step, changed));
  return outdated.map(({ number }) => number);
}

test('a change to a solution outdates the recordings of the steps that run it, including the applications', () => {
  expect(outdatedBy('export const added = 1;\n')).toEqual([4, 5, 6, 7, 8, 10]);
});

test('a comment outdates no recording', () => {
  expect(outdatedBy('// A comment.\n')).toEqual([]);
});
