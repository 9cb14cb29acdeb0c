/** Searches share watch mode's warm process with the tests and the recordings. */
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { keepWarm } from '../../../../src/runner/jobs/run-job.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { RECORDER } from '../../../../src/runner/recording/recorder-process.ts';
import { expectNoCarryOver } from '../../../../test/unit/runner/quick/marking.ts';
import { huntInChild } from '../../hunt/run-in-child.ts';
import { isHuntable } from '../../hunt/scenarios.ts';
import { extension } from '../../watch/extension.ts';

const PUSH = STEPS[1]!;
const code = join(ROOT, '.workshop', `warm-search-${process.pid}`);
const lifetime = new AbortController();
const { program, serves } = extension.warmProcess!;
keepWarm(program, { serves: [RECORDER, serves], signal: lifetime.signal });

afterAll(() => {
  lifetime.abort();
  removeFolder(code);
});

beforeEach(() => {
  for (const step of STEPS) replaceFile(join(code, fileOf(step)), solutionOf(ROOT, step));
});

test.each(STEPS.filter(isHuntable))('a search hands out nothing of step $number again', async (step) => {
  const search = () => huntInChild({ step: step.number, code, states: 50 });
  const classes = await expectNoCarryOver(code, step, search, step === PUSH);
  if (step === PUSH) expect(classes).toContain('ScriptedRandom');
});

test('a cancelled search stops early enough to keep the process', async () => {
  async function processId() {
    replaceFile(join(code, fileOf(PUSH)), `console.log(process.pid);\n${solutionOf(ROOT, PUSH)}`);
    const { printed } = await record({ step: PUSH.number, code, scenario: standardScenario(PUSH), trace: false });
    return Number(printed);
  }
  const before = await processId();
  const outdated = new AbortController();
  const search = huntInChild({ step: 6, code, states: 1_000_000 }, { signal: outdated.signal });
  await nextTurn();
  outdated.abort();
  expect(await search).toHaveProperty('fault');
  expect(before).toBeGreaterThan(0);
  expect(await processId()).toBe(before);
});
