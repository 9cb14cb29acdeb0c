import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { isDone, type StepOutcome } from '../../../../src/runner/tests/outcome.ts';
import { TestRunner } from '../../../../src/runner/tests/runner.ts';
import { ROOT } from '../../support/cli.ts';
import { workshopCopy } from '../../support/terminal.ts';
import { expectLineInSimulatedNode } from './simulated-node.ts';

const STEP = STEPS[0]!;
/** In CPU seconds, for tests that do not depend on the exact limit. */
const SHORT_TIMEOUT = 0.7;

describe('a runner that has already run a step', () => {
  let runner: TestRunner;

  beforeAll(async () => {
    runner = await TestRunner.open({ root: ROOT, code: 'solutions' });
    await runner.run(STEP);
  });
  afterAll(() => runner.close());

  // One step is enough here. Other tests check that all the solutions pass.
  test('runs every test of a step, and prints nothing', async () => {
    const outcome = await runner.run(STEPS[7]!);
    expect(outcome.tests.filter(({ passed }) => !passed)).toEqual([]);
    expect(outcome.printed).toBe('');
    expect(isDone(outcome)).toBe(true);
  });

  test('lets code import types without saying that they are types', async () => {
    const source = readFileSync(join(ROOT, 'solutions', fileOf(STEP)), 'utf8').replace('import type {', 'import {');
    const outcome = await runner.run(STEP, { source });
    expect(outcome.trouble).toBeUndefined();
    expect(isDone(outcome)).toBe(true);
  });

  test('reports the line of an error in a simulated node', () => expectLineInSimulatedNode(runner));
});

describe('a reused runner', () => {
  const code = join(ROOT, '.workshop', `runner-test-${process.pid}`);
  const file = join(code, fileOf(STEP));
  const CORRECT =
    'export const selectPeers = (self, members, fanout) => members.filter((each) => each !== self).slice(0, fanout);';
  let runner: TestRunner;

  beforeAll(async () => {
    mkdirSync(dirname(file), { recursive: true });
    runner = await TestRunner.open({ root: ROOT, code });
  });
  afterAll(async () => {
    await runner.close();
    removeFolder(code);
  });

  function save(text: string): Promise<StepOutcome> {
    writeFileSync(file, text);
    return runner.run(STEP, { patience: SHORT_TIMEOUT });
  }

  test('picks up every save, and recovers from an infinite loop', async () => {
    expect((await save('export const selectPeers = () => [];')).tests[0]!.passed).toBe(false);
    expect((await save(CORRECT)).tests[0]!.passed).toBe(true);
    expect((await save('while (true);')).trouble?.message).toContain('did not finish loading');
    expect((await save(CORRECT)).tests[0]!.passed).toBe(true);
  });

  test('a canceled run ends immediately, whether or not its process has started', async () => {
    const early = save('while (true);');
    runner.cancel();
    expect((await early).trouble?.message ?? '').not.toContain('did not finish loading');

    const begun = join(code, 'begun');
    const tellAndLoop = `writeFileSync(${JSON.stringify(begun)}, ''); while (true);`;
    const late = save(`import { writeFileSync } from 'node:fs'; ${tellAndLoop}`);
    await expect.poll(() => existsSync(begun), { interval: 5 }).toBe(true);
    runner.cancel();
    expect((await late).trouble?.message ?? '').not.toContain('did not finish loading');
    expect((await save(CORRECT)).tests[0]!.passed).toBe(true);
  });

  test('a run can be cancelled at any moment', async () => {
    const another = await TestRunner.open({ root: ROOT, code });
    writeFileSync(file, CORRECT);
    for (const milliseconds of [0, 2, 5, 10, 20, 40, 60]) {
      const cancelled = another.run(STEP);
      await new Promise((done) => setTimeout(done, milliseconds));
      another.cancel();
      await cancelled;
    }
    expect((await another.run(STEP)).tests[0]!.passed).toBe(true);
    await another.close();
  });
});

test('a runner follows changes to the tests, redirects their helpers, and names a conflict in one', async () => {
  const root = workshopCopy();
  const [tests, helper] = ['test/01-peer-selection.test.ts', 'test/support/mine.ts'].map((name) => join(root, name));
  const run = (runner: TestRunner) => runner.run(STEPS[0]!);
  const open = async () => {
    const runner = await TestRunner.open({ root, code: 'solutions' });
    onTestFinished(() => runner.close());
    return runner;
  };
  const testOf = (title: string) => `import { test } from 'vitest';
    import { selectPeers } from './support/mine.ts';
    test('${title}', () => void selectPeers(0, [0], 1, { next: () => 0, int: () => 0 }));`;

  writeFileSync(helper!, "export { selectPeers } from '../../steps/01-peer-selection/select-peers.ts';");
  writeFileSync(tests!, testOf('first'));
  const runner = await open();
  expect((await run(runner)).tests).toMatchObject([{ title: 'first', passed: true }]);
  writeFileSync(tests!, testOf('second'));
  expect((await run(runner)).tests).toMatchObject([{ title: 'second', passed: true }]);

  writeFileSync(helper!, '<<<<<<< ours\n1;\n=======\n2;\n>>>>>>> theirs\n');
  const { trouble } = await run(await open());
  expect(trouble?.diagnosis).toEqual({ kind: 'merge-conflict', file: 'test/support/mine.ts', line: 1 });
});
