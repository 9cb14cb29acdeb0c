import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { fillGaps, gapsIn, starterOf } from '../../../../src/course/content/gaps.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { firstFailure, holds, isDone, type StepOutcome, type TestOutcome } from '../../../../src/runner/tests/outcome.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { verdictLines } from '../../../../src/runner/tests/render-outcome.ts';
import { TestRunner, type RunOptions } from '../../../../src/runner/tests/runner.ts';
import { ROOT } from '../../support/cli.ts';
import { solutionsWith, temporaryFolder } from '../../support/code-folder.ts';
import { expectLineInSimulatedNode } from './simulated-node.ts';
import { WORKSHOP } from '../../../../src/course/source/files-on-disk.ts';

const FILE = '01-peer-selection/select-peers.ts';
const BODY = 'const others = members.length - (hasSelf ? 1 : 0);';
const STEP = STEPS[0]!;
/** Where the tests below put their mistakes. */
const LINE = readFileSync(join(ROOT, 'solutions', FILE), 'utf8').split('\n').findIndex((line) => line.includes(BODY)) + 1;

const SOLUTION = readFileSync(join(ROOT, 'solutions', FILE), 'utf8');
/** Where the time itself is not the point: so many seconds of the processor. */
const SOON = 0.7;

/** The verdict on a run, and what was told before it was over. */
interface Told {
  readonly outcome: StepOutcome;
  readonly failures: readonly TestOutcome[];
  readonly passes: readonly StepOutcome[];
}

describe('whatever the code does, there is a verdict', () => {
  let runner: TestRunner;

  beforeAll(async () => {
    runner = await TestRunner.open({ root: ROOT, code: 'solutions' });
  });
  afterAll(() => runner.close());

  const with01 = (source: string, options: RunOptions = {}): Promise<StepOutcome> => runner.run(STEP, { source, ...options });
  const inBody = (statement: string, options?: RunOptions) => with01(SOLUTION.replace(BODY, `${statement}\n${BODY}`), options);
  const atTop = (statement: string, options?: RunOptions) => with01(`${SOLUTION}\n${statement}\n`, options);
  const toldOf = async (statement: string): Promise<Told> => {
    const [failures, passes]: [TestOutcome[], StepOutcome[]] = [[], []];
    const outcome = await inBody(statement, { onFailure: (failure) => failures.push(failure), onPass: (passed) => passes.push(passed) });
    return { outcome, failures, passes };
  };

  test('right code passes; that the step is done is told before the further tasks are tried, and only once', async () => {
    const { outcome, failures, passes } = await toldOf('');
    expect(isDone(outcome)).toBe(true);
    expect(outcome.printed).toBe('');
    expect(failures).toEqual([]);
    expect(passes).toEqual([{ ...outcome, tests: outcome.tests.filter(({ further }) => !further) }]);
    expect(passes[0]!.tests.length).toBeLessThan(outcome.tests.length);
  });

  test('an error is told with its line; the first failure comes before the rest, and only once', async () => {
    const { outcome, failures, passes } = await toldOf('members.find(() => (undefined as any).length);');
    const { place, declared, ...first } = outcome.tests[0]!;
    expect(first.message).toMatch(/^TypeError: Cannot read properties of undefined/);
    expect(place?.line).toBe(LINE);
    // Until the stack is known, the link leads to the test's first line.
    expect(failures).toEqual([{ ...first, declared: { ...declared, line: declared!.line - 2 } }]);
    expect(passes).toEqual([]);
  });

  test('an endless loop in a call is stopped once, and not waited for again', async () => {
    const outcome = await inBody('if (fanout === 100) while (true);', { patience: SOON });
    const [first, ...rest] = outcome.tests.filter((each) => !each.passed);
    expect(outcome.tests[0]!.passed).toBe(true);
    expect(first!.message).toContain('did not return within 0.7 s of CPU time and was stopped');
    for (const { message } of rest) expect(message).toContain('was not run again');
  });

  test('an endless loop while the file loads is stopped from outside', async () => {
    const outcome = await atTop('while (true);', { patience: SOON });
    expect(outcome.trouble?.message).toContain('did not finish loading within 0.7 s of CPU time and was stopped.\nThis is probably an infinite loop');
  });

  test('an endless loop of promises is stopped from outside, and the test is named', async () => {
    const outcome = await inBody('void (async () => { for (;;) await null; })();', { patience: SOON });
    expect(outcome.trouble?.message).toMatch(/the test ".+" did not finish within 0\.7 s/);
  });

  // That a timer does not hide this, and that a file may print as it loops, is tested with recorded runs, which have the same watch.
  test('a file that waits for a promise that nobody resolves is not told that it loops', async () => {
    const outcome = await atTop('await new Promise(() => undefined);', { patience: SOON });
    expect(outcome.trouble?.message).toMatch(/did not finish loading and was stopped\.\nThe code is idle, not looping/);
  });

  test('a call that waits is not told that it loops', async () => {
    const outcome = await inBody('if (fanout === 100) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);', { patience: SOON });
    expect(outcome.trouble?.message).toMatch(/the test ".+" did not finish and was stopped\.\nThe code is idle, not looping/);
  });

  test('a loop that prints is told so', async () => {
    const outcome = await inBody("if (fanout === 100) while (true) console.log('x'.repeat(1000));", { patience: SOON });
    expect(JSON.stringify(outcome)).toMatch(/it printed [\d.]+ MB, .*remove console.log.*: check the exit condition of each loop/i);
  });

  test.each([
    ['a loop', 'void (async () => { for (;;) await null; })();', 'did not finish within 0.7 s of CPU time'],
    ['the end of the process', "(globalThis as any).process.kill((globalThis as any).process.pid, 'SIGKILL');", 'The code stopped'],
  ])('%s in a further task leaves the step done', async (_what, statement, message) => {
    const outcome = await inBody(`if (members.length === 10_000) ${statement}`, { patience: SOON });
    expect(isDone(outcome)).toBe(true);
    expect(outcome.tests.filter(({ passed }) => !passed)).toMatchObject([{ further: true, title: 'costs the same in a small cluster and in a large one', message: expect.stringContaining(message) }]);
  });

  test('leaving the process is no way out', async () => {
    const outcome = await inBody('(globalThis as any).process.exit(0);');
    expect(isDone(outcome)).toBe(false);
    expect(JSON.stringify(outcome)).toContain('process');
  });

  test('killing the process is told as what it is', async () => {
    const outcome = await inBody("(globalThis as any).process.kill((globalThis as any).process.pid, 'SIGKILL');");
    expect(outcome.trouble?.message).toContain('The code stopped in the test "');
  });

  test('a string, null or an object that is thrown is told as what it is', async () => {
    // The tests ask for one, two and three peers.
    const outcome = await inBody("if (fanout === 1) throw 'oops';\nif (fanout === 2) throw null;\nif (fanout === 3) throw { code: 7 };");
    expect(isDone(outcome)).toBe(false);
    const messages = outcome.tests.map(({ message }) => message);
    for (const thrown of ["'oops'", 'null', '{ code: 7 }']) expect(messages).toContain(`the code threw ${thrown}, which is not an Error`);
  });

  test('an error in a node that is simulated is told with its line', () => expectLineInSimulatedNode(runner));

  test('a rejection that nobody catches is blamed on the test in which it was made, with its line, and no step is told to be done', async () => {
    const { outcome, passes } = await toldOf("if (fanout === 100) void Promise.reject(new Error('nobody waits for me'));");
    expect(outcome.trouble).toBe(undefined);
    const failed = outcome.tests.filter((test) => !test.passed);
    expect(failed[0]!.title).toBe('returns all other members when the fanout is at least the cluster size');
    expect(failed.every(({ title }) => /fanout/.test(title))).toBe(true);
    expect(failed[0]!.message).toMatch(/^your code  caused an unhandled promise rejection: .*nobody waits for me/);
    expect(failed[0]!.place).toEqual({ file: `solutions/${FILE}`, line: LINE });
    expect(passes).toEqual([]);
  });

  test('rejections by the thousand hold up nobody', async () => {
    const outcome = await inBody("void Promise.reject('x');");
    expect(outcome.trouble).toBe(undefined);
    expect(outcome.tests[0]!.message).toContain("unhandled promise rejection: 'x'");
  });

  test('a file that does not parse is told with its line', async () => {
    const outcome = await with01(SOLUTION.replace(BODY, 'const others = ;'));
    expect(outcome.trouble?.message).toMatch(/^Syntax error: (Unexpected|Expected)[^\x1b\n]*$/);
    expect(outcome.trouble?.place).toEqual({ file: `solutions/${FILE}`, line: LINE });
  });

  test('a file that is not there is told', async () => {
    const empty = await TestRunner.open({ root: ROOT, code: temporaryFolder() });
    const outcome = await empty.run(STEP).finally(() => empty.close());
    expect(outcome.trouble?.message).toContain(`${FILE} is missing.`);
  });

  test('an empty file is told', async () => {
    const outcome = await with01('');
    expect(isDone(outcome)).toBe(false);
    expect(outcome.trouble).toEqual({ message: `solutions/${FILE} must export a function named selectPeers, because the tests call it.`, reset: true });
  });

  test('ten megabytes of output are cut, not lost', async () => {
    const outcome = await inBody("if (fanout === 100) for (let i = 0; i < 10; i++) console.log('x'.repeat(1e6));");
    expect(isDone(outcome)).toBe(true);
    expect(outcome.printed.length).toBeGreaterThan(1000);
    expect(outcome.printed.length).toBeLessThanOrEqual(20_000);
  });

  test('output and errors cannot move the cursor', async () => {
    const outcome = await inBody("console.log('\\x1b[2Jred\\rover'); throw new Error('\\x1b[31mred');");
    expect(outcome.printed).toMatch(/^(redover\n)+$/);
    expect(outcome.tests[0]!.message).toBe(
      'Error: red\ngiven      selectPeers(4, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], 3, seeded(1))',
    );
  });

  test('code that runs out of memory is told as that', async () => {
    const outcome = await inBody('const hoard: number[][] = []; for (;;) hoard.push(Array.from({ length: 1e6 }, (_, i) => i * 1.5));');
    expect(JSON.stringify(outcome)).toMatch(/ran out of memory|did not return/);
  });
});

describe('a step that is written in part', () => {
  const step = STEPS[2]!;
  const solution = readFileSync(join(ROOT, 'solutions', fileOf(step)), 'utf8');
  const written = gapsIn(solution)[0]!.lines;

  /** The verdict on a starter of step 03 with the reference in its first gap, changed. */
  async function withFirstGap(change: (code: string) => string): Promise<{ outcome: StepOutcome; failures: TestOutcome[]; todos: StepOutcome[] }> {
    const starter = starterOf(solution, step.number);
    const folder = solutionsWith(fileOf(step), () => fillGaps(starter, (_gap, i) => (i === 0 ? change(written.join('\n')).split('\n') : undefined)));
    const runner = await TestRunner.open({ root: ROOT, code: folder });
    onTestFinished(() => runner.close());
    const failures: TestOutcome[] = [];
    const todos: StepOutcome[] = [];
    return { outcome: await runner.run(step, { onFailure: (failure) => failures.push(failure), onTodo: (todo) => todos.push(todo) }), failures, todos };
  }

  test('holds as far as it is right, and is not done', async () => {
    const { outcome, failures } = await withFirstGap((code) => code);
    expect([holds(outcome), isDone(outcome), failures]).toEqual([true, false, []]);
    expect(outcome.gaps?.open.map(({ name }) => name)).toEqual(['merge']);
    expect(verdictLines(WORKSHOP, outcome).map(textOf).join('\n')).toMatch(/isNewer passes\. Next: merge[^]*reference solution fills in the other gaps/);
  });

  test('fails for what is written, and never for what is open', async () => {
    const { outcome } = await withFirstGap((code) => code.replace('update.version > current.version', 'update.version < current.version'));
    const messages = outcome.tests.flatMap(({ message = [] }) => message);
    expect(messages.length).toBeGreaterThan(0);
    expect(messages.join()).not.toContain('TODO');
  });

  test('waits for its first line without a failure', async () => {
    const { outcome, failures, todos } = await withFirstGap(() => gapsIn(starterOf(solution, step.number))[0]!.lines.join('\n'));
    expect([firstFailure(outcome), failures]).toEqual([undefined, []]);
    // The early report already shows what the final one will.
    expect(todos.map((todo) => verdictLines(WORKSHOP, todo))).toEqual([verdictLines(WORKSHOP, outcome)]);
  });
});
