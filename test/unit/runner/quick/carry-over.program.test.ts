/** Whatever step code can reach from its arguments is either new in each run, or watched. */
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { removeFile, removeFolder } from '../../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { keepWarm } from '../../../../src/runner/jobs/run-job.ts';
import { TESTER } from '../../../../src/runner/quick/run-quickly.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { RECORDER } from '../../../../src/runner/recording/recorder-process.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { expectNoCarryOver } from './marking.ts';

const PUSH = ALL_STEPS[1]!;
const top = join(ROOT, '.workshop', `carry-over-${process.pid}`);
const code = join(top, 'steps');
const lifetime = new AbortController();
keepWarm(join(ROOT, 'src/watch/work/child.ts'), { serves: [TESTER, RECORDER], signal: lifetime.signal });
const runner = await TestRunner.open({ root: ROOT, code, isQuick: true });

afterAll(async () => {
  lifetime.abort();
  await runner.close();
  removeFolder(top);
});

beforeEach(() => {
  for (const step of ALL_STEPS) replaceFile(join(code, fileOf(step)), solutionOf(ROOT, step));
});

const JOBS = {
  tests: (step: Step) => runner.run(step, { patience: 60 }),
  run: (step: Step) => {
    const scenario = { ...standardScenario(step), rememberDead: 10 };
    return record({ step: step.number, code, scenario, trace: false });
  },
};

test.each(ALL_STEPS)('nothing that step $number receives is handed out again', async (step) => {
  // The tests' own classes are evaluated anew, and each of ours is also in a simulation.
  const inTests = await expectNoCarryOver(code, step, () => JOBS.tests(step), false);
  const inRun = await expectNoCarryOver(code, step, () => JOBS.run(step), [2, 8].includes(step.number));
  if (step === PUSH) for (const classes of [inTests, inRun]) expect(classes).toContain('SeededRandom');
});

test.each([
  ['a package', "import chalk from 'chalk'; const shared = chalk;"],
  ['a built-in module', "import shared from 'node:util';"],
  [
    "the workshop's code",
    `import { defineScenario as shared } from '${join(ROOT, 'src/sim/scenario.ts').replaceAll('\\', '/')}';`,
  ],
  ['a CommonJS file', "import shared from '../helper.cjs';"],
])('a change to %s is gone in the next run', async (_, importing) => {
  replaceFile(join(code, 'helper.cjs'), 'module.exports = {};');
  const counting = "Reflect.set(shared, 'runs', (shared.runs ?? 0) + 1); console.log('runs:', shared.runs);";
  replaceFile(join(code, fileOf(PUSH)), `${importing}\n${counting}\n${solutionOf(ROOT, PUSH)}`);
  for (const job of [JOBS.run, JOBS.run, JOBS.tests, JOBS.tests]) expect((await job(PUSH)).printed).toBe('runs: 1\n');
});

test.each(['steps/helper.ts', 'steps/helper.js', 'steps/helper.json', 'helper.ts'])(
  'an edit of %s is loaded by the tests in both runners, and by the run',
  async (name) => {
    const vitest = await TestRunner.open({ root: ROOT, code });
    const importing = `import value from '${join(top, name).replaceAll('\\', '/')}'; console.log(value);`;
    replaceFile(join(code, fileOf(PUSH)), `${importing}\n${solutionOf(ROOT, PUSH)}`);
    for (const value of [1, 2]) {
      replaceFile(join(top, name), name.endsWith('.json') ? `${value}` : `export default ${value};`);
      const results = [await JOBS.tests(PUSH), await vitest.run(PUSH), await JOBS.run(PUSH)];
      expect(results.map(({ printed }) => printed)).toEqual(Array(3).fill(`${value}\n`));
    }
    removeFile(join(top, name));
    await vitest.close();
  },
);
