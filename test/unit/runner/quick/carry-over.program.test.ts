/** Whatever step code can reach from its arguments is either new in each run, or watched. */
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { fileOf, type Step } from '../../../../src/course/content/step.ts';
import { HUNTER, huntInChild } from '../../../../src/explore/hunt/run-in-child.ts';
import { isHuntable } from '../../../../src/explore/hunt/scenarios.ts';
import { removeFile, removeFolder } from '../../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { keepWarm } from '../../../../src/runner/jobs/run-job.ts';
import { TESTER } from '../../../../src/runner/quick/run-quickly.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { RECORDER } from '../../../../src/runner/recording/recorder-process.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { intercepted } from '../../support/intercepted-code.ts';

const PUSH = ALL_STEPS[1]!;
const top = join(ROOT, '.workshop', `carry-over-${process.pid}`);
const code = join(top, 'steps');
const lifetime = new AbortController();
keepWarm(join(ROOT, 'src/watch/work/child.ts'), { serves: [TESTER, RECORDER, HUNTER], signal: lifetime.signal });
const runner = await TestRunner.open({ root: ROOT, code, isQuick: true });

afterAll(async () => {
  lifetime.abort();
  await runner.close();
  removeFolder(top);
});

beforeEach(() => {
  for (const step of ALL_STEPS) replaceFile(join(code, fileOf(step)), solutionOf(ROOT, step));
});

/**
 * Code that leaves the number of its save on every object that it can reach, and reports another save's number. Of the
 * classes, it marks only `markedClass`, because one change that replaces the process would hide all others.
 */
function marking(step: Step, save: number, markedClass = ''): string {
  return intercepted(
    step,
    `(() => {
      const [MARK, seen] = [Symbol.for('mark'), new WeakSet()];
      const isBuiltIn = ({ constructor }) => String(constructor).includes('[native code]');
      function visit(value, isInClass = false) {
        if (Object(value) !== value || seen.has(value)) return;
        seen.add(value);
        const mark = Object.getOwnPropertyDescriptor(value, MARK)?.value ?? ${save};
        if (mark !== ${save}) console.log('carried over:', Object.keys(value).join());
        Reflect.defineProperty(value, MARK, { value: ${save}, configurable: true });
        if (isInClass || ArrayBuffer.isView(value)) return;
        const parts = value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
        for (const part of parts) visit(part);
        for (let each = Object.getPrototypeOf(value); each && !isBuiltIn(each); each = Object.getPrototypeOf(each)) {
          if (!seen.has(each)) console.log('class:', each.constructor.name);
          if (each.constructor.name === '${markedClass}') visit(each, true);
          seen.add(each);
        }
      }
      return (value) => visit(value);
    })()`,
  );
}

const JOBS = {
  tests: (step: Step) => runner.run(step, { patience: 60 }),
  run: (step: Step) => {
    const scenario = { ...standardScenario(step), rememberDead: 10 };
    return record({ step: step.number, code, scenario, trace: false });
  },
  search: (step: Step) => huntInChild({ step: step.number, code, states: 50 }),
};

let saves = 0;

test.each(ALL_STEPS)('nothing that step $number receives is handed out again', async (step) => {
  for (const [name, job] of Object.entries(JOBS)) {
    if (name === 'search' && !isHuntable(step)) continue;
    const saveAndRun = async (markedClass?: string) => {
      replaceFile(join(code, fileOf(step)), marking(step, ++saves, markedClass));
      return (await job(step)).printed;
    };
    const classes = new Set((await saveAndRun()).match(/(?<=class: )\w+/g));
    expect(await saveAndRun(), name).not.toContain('carried over');
    // The tests' own classes are evaluated anew, and each of ours is also in one of the other jobs.
    for (const each of name === 'tests' || ![2, 8].includes(step.number) ? [] : classes) {
      await saveAndRun(each);
      expect(await saveAndRun(each), `${name}: ${each}`).not.toContain('carried over');
    }
    if (step === PUSH) expect(classes).toContain(name === 'search' ? 'ScriptedRandom' : 'SeededRandom');
  }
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
