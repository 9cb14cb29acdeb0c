/** One process serves these saves in turn, as in watch mode. */
import { join } from 'node:path';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { removeFolder } from '../../../../src/platform/fs/remove.js';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { keepWarm } from '../../../../src/runner/jobs/run-job.ts';
import { TESTER } from '../../../../src/runner/quick/run-quickly.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { RECORDER } from '../../../../src/runner/recording/recorder-process.ts';
import { isDone } from '../../../../src/runner/tests/outcome.ts';
import { TestRunner, type RunOptions } from '../../../../src/runner/tests/runner.ts';

const [PEERS, PUSH] = [STEPS[0]!, STEPS[1]!];
/** Windows names a second download like this. */
const code = join(ROOT, '.workshop', `warm test (${process.pid})`);
const lifetime = new AbortController();
keepWarm(join(ROOT, 'src/watch/work/child.ts'), {
  serves: [TESTER, RECORDER],
  heapMegabytes: 256,
  signal: lifetime.signal,
});
const quick = await TestRunner.open({ root: ROOT, code, isQuick: true });
const vitest = await TestRunner.open({ root: ROOT, code });

afterAll(async () => {
  lifetime.abort();
  await Promise.all([quick.close(), vitest.close()]);
  removeFolder(code);
});

beforeEach(() => {
  for (const step of STEPS) replaceFile(join(code, fileOf(step)), solutionOf(ROOT, step));
});

function write(topLevel: string, step = PUSH) {
  replaceFile(join(code, fileOf(step)), `${topLevel}\n${solutionOf(ROOT, step)}`);
}

function save(topLevel: string, options: RunOptions = {}) {
  write(topLevel);
  return quick.run(PUSH, { patience: 0.7, ...options });
}

/** Saves correct code, and returns the process that passed it. */
async function processId() {
  const outcome = await save('console.log(process.pid);', { patience: undefined });
  expect(isDone(outcome)).toBe(true);
  expect(outcome.printed).toMatch(/^\d+\n$/);
  return outcome.printed;
}

function play() {
  return record({ step: PUSH.number, code, scenario: standardScenario(PUSH), trace: false });
}

test.each([
  ['a syntax error', 'const a = {'],
  ['an error at the top level', 'cons'],
  ['an unhandled rejection', 'void Promise.reject(new Error("no"));'],
  ['output on both streams', 'console.log("out"); console.error("error");'],
  ['a timer that is cleared', 'clearInterval(setInterval(() => {}, 1000));'],
])('the process survives %s', async (_, topLevel) => {
  const before = await processId();
  await save(topLevel);
  expect(await processId()).toBe(before);
});

test.each([
  ['a new global', 'Object.assign(globalThis, { seen: true });'],
  ['a patched prototype', 'Array.prototype.includes = () => true;'],
  ['a patched iterator', 'Object.getPrototypeOf(new Set().values()).extra = 1;'],
  ['a replaced function', 'Math.floor = Math.ceil;'],
  ['a frozen built-in', 'Object.freeze(JSON);'],
  ['a timer', 'setTimeout(() => console.log("late"), 60_000);'],
  ['an unreferenced interval', 'setInterval(() => console.log("tick"), 5).unref();'],
  ['a counter in the console', 'console.count();'],
  ['a listener', 'process.on("warning", () => {});'],
  ['an environment variable', 'process.env.RUMOR_OUTER_SEED = "7";'],
  ['an infinite loop', 'for (;;);'],
  ['a memory leak', 'const kept = []; for (;;) kept.push(new Array(1e5).fill(1));'],
  ['an exit', 'process.exit(3);'],
])('the process is replaced after %s', async (_, topLevel) => {
  const before = await processId();
  await save(topLevel);
  expect(await processId()).not.toBe(before);
});

test('a cancelled run reports nothing more, and keeps the process', async () => {
  const before = await processId();
  const outdated = new AbortController();
  const run = save('', { signal: outdated.signal, onPass: () => outdated.abort() });
  await expect(run).rejects.toThrow('aborted');
  expect(await processId()).toBe(before);
});

test('tests and recordings share the process, and each loads the earlier steps and their helpers anew', async () => {
  const id = await processId();
  write('console.log(process.pid, ++counts.loads);\nimport { counts } from "../counts.ts";', PEERS);
  write('');
  for (const loads of [0, 0, 5]) {
    replaceFile(join(code, 'counts.ts'), `export const counts = { loads: ${loads} };`);
    const expected = `${id.trim()} ${loads + 1}\n`;
    expect([(await quick.run(PUSH)).printed, (await play()).printed]).toEqual([expected, expected]);
  }
});

test('a recording that outgrows the process is repeated in a larger one', async () => {
  write('export const table = Array.from({ length: 400 }, () => new Array(1e5).fill(0.5));');
  const { fault, film } = await play();
  expect([fault, film!.frames.at(-1)!.knowing]).toEqual([undefined, standardScenario(PUSH).nodes]);
});

test.each([
  'cons',
  'throw 3;',
  '[0].map(() => {\n  throw new Error("in a callback");\n});',
  'import { selectPeer } from "../01-peer-selection/select-peers.ts"; selectPeer();',
  'import { assert } from "vitest"; assert(true);',
  'const a = {',
  'let twice = 1; let twice = 2;',
  'import { missing } from "./missing.ts"; missing();',
  'await 0;',
  'void Promise.reject(new Error("no"));',
  'setTimeout(() => { throw new Error("late"); }, 0);',
  'process.exit(3);',
  'for (;;);',
])('%s gets the result that Vitest gives', async (topLevel) => {
  expect(await save(topLevel)).toEqual(await vitest.run(PUSH, { patience: 0.7 }));
});

test.each(['misspelled()', 'selectPeers.pick()', '[...selectPeers]'])('an error in %s has its name', async (use) => {
  const source = solutionOf(ROOT, PUSH).replace(/your code starts here.*\n/, `$&  void ${use};\n`);
  replaceFile(
    join(code, fileOf(PUSH)),
    `import { misspelled } from '../01-peer-selection/select-peers.ts';\n${source}`,
  );
  const outcome = await quick.run(PUSH);
  expect(outcome.tests[0]!.message).toMatch(/^TypeError: (misspelled|selectPeers)\b/);
  expect(outcome).toEqual(await vitest.run(PUSH));
});

// `verify` runs every known mistake in warm processes, and compares it with its recorded message.
test.each(STEPS)(
  'two known mistakes of step $number get the results that Vitest gives',
  { tags: 'thorough' },
  async (step) => {
    for (const { source } of mistakesOf(ROOT, step).slice(0, 2)) {
      replaceFile(join(code, fileOf(step)), source!);
      const outcome = await quick.run(step);
      expect(isDone(outcome)).toBe(false);
      expect(outcome).toEqual(await vitest.run(step));
    }
  },
);

test.each(['Math.random();', 'Temporal.Now.instant();', 'const { random } = Math; random();'])(
  'neither the tests nor the run can use %s while the step loads, and the next save is unaffected',
  async (topLevel) => {
    const [outcome, { fault }] = [await save(topLevel), await play()];
    for (const message of [outcome.trouble?.message, fault?.sentence])
      expect(message).toMatch(/is (unseeded|not avail)/);
    await processId();
    expect((await play()).fault).toBeUndefined();
  },
);
