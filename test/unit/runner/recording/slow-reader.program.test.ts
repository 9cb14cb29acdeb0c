import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { solutionsWith } from '../../support/code-folder.ts';

/** A pipe that is full for the first three seconds of a run, which is longer than a round may take. */
const FULL_PIPE = `
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
const { writeSync } = fs;
// The writer soon waits 100 ms after each refusal.
let refusals = 37;
fs.writeSync = (file, bytes, ...rest) => {
  if (file !== 1) return writeSync(file, bytes, ...rest);
  if (refusals-- > 0) throw { code: 'EAGAIN' };
  return bytes.length;
};
syncBuiltinESMExports();
`;

test('a slow reader of the trace does not cause a timeout', async () => {
  const code = solutionsWith('02-push/push.ts', (text) => text + FULL_PIPE);
  const { fault } = await record({ step: 2, code, scenario: standardScenario(STEPS[1]!), trace: true });
  expect(fault).toBeUndefined();
});
