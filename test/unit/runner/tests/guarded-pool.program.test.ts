import { readFileSync } from 'node:fs';
import { expect, test, type TestError } from 'vitest';
import { createVitest } from 'vitest/node';
import { styledFolder } from '../../../../src/course/source/code-folder.ts';
import { codeFrom } from '../../../../src/runner/tests/code-plugin.ts';
import { guardedEnv, guardedPool } from '../../../../src/runner/tests/guarded-pool.ts';
import { PATIENCE_VARIABLE } from '../../../../src/runner/tests/heartbeat.ts';
import { stepTests } from '../../../../src/runner/tests/step-tests.ts';
import { ROOT } from '../../support/cli.ts';
import { solutionsWith } from '../../support/code-folder.ts';

/** What Vitest says that was started by hand: how many tests passed and failed, and its errors. */
async function plainVitest(code: string): Promise<{ passed: number; failed: number; errors: string[]; failures: TestError[] }> {
  const vitest = await createVitest(
    { root: ROOT, config: false, watch: false, reporters: [{}], ...stepTests, include: ['test/01-*.test.ts'], pool: guardedPool('steps'), env: { ...guardedEnv, [PATIENCE_VARIABLE]: '0.7' } },
    { plugins: [codeFrom(ROOT, code)], logLevel: 'silent' },
  );
  const exitCode = process.exitCode;
  try {
    const { testModules, unhandledErrors } = await vitest.start();
    const count = (state: 'passed' | 'failed'): number => testModules.flatMap((module) => [...module.children.allTests(state)]).length;
    const failures = testModules.flatMap((module) => [...module.children.allTests('failed')]).flatMap((each) => each.result().errors ?? []);
    return { failures, passed: count('passed'), failed: count('failed'), errors: unhandledErrors.map((error) => (error as Error).message) };
  } finally {
    await vitest.close();
    process.exitCode = exitCode;
  }
}

test('Vitest by itself passes a finished step whose bonus task is open', async () => {
  const { passed, failed, errors } = await plainVitest(styledFolder(ROOT, 'plain'));
  expect([failed, errors]).toEqual([0, []]);
  expect(passed).toBeGreaterThan(10);
});

test('Vitest by itself comes back from a file that loops while it loads, and says so', async () => {
  const code = solutionsWith('01-peer-selection/select-peers.ts', (source) => `${source}\nwhile (true);\n`);
  const { passed, errors } = await plainVitest(code);
  expect(passed).toBe(0);
  expect(errors).toEqual([expect.stringMatching(/^steps\/01-peer-selection\/select-peers\.ts, or a file it imports, did not finish loading within 0\.7 s of CPU time and was stopped\.\nThis is probably an infinite loop/)]);
});

const withFirstLine = (line: string): string => solutionsWith('01-peer-selection/select-peers.ts', (source) => source.replace('  const hasSelf', `${line}\n$&`));

test('a loop that is stopped leaves the globals usable, so nothing else is blamed', async () => {
  const { failures, errors } = await plainVitest(withFirstLine('while (fanout >= members.length);'));
  expect(failures[0]!.message).toContain('infinite loop');
  expect([...errors, ...failures.map(({ message }) => message)].join()).not.toContain('setImmediate');
});

test.each([
  ['the line of the example that fails', 'return [];', "'three peers').toHaveLength(3);"],
  ['the test, if only a further case fails', 'if (fanout === 7) return [];', "test('returns as many peers as"],
])("a failure is explained, and points to %s", async (_, mistake, code) => {
  const [{ message, stacks = [] }] = (await plainVitest(withFirstLine(mistake))).failures as [TestError];
  expect(message).toMatch(/^given .*(\n +.*)*\nyour code .*\nexpected .*\nbecause /);
  expect(stacks[0]!.file).toMatch(/test\/01-peer-selection\.test\.ts$/);
  expect(readFileSync(stacks[0]!.file, 'utf8').split('\n')[stacks[0]!.line - 1]).toContain(code);
});
