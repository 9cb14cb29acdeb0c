import { afterAll, describe, expect, test } from 'vitest';
import { judgeRight, judgeStarter, messageProblems, seenFailure } from '../../verify/judge.ts';
import type { Observation } from '../../../../src/course/incidents/investigation.ts';
import { mayCrash } from '../../verify/runs.ts';
import { compareQuote, quotesIn } from '../../verify/quotes/quotes.ts';
import { starterOf, todosOf } from '../../../../src/course/content/gaps.ts';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { mistakesOf } from '../../../../src/course/content/variants.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { holds, type StepOutcome } from '../../../../src/runner/tests/outcome.ts';
import type { PageRecording, TestReport } from '../../../browser/shared/protocol.ts';
import { launch, startRunner } from '../../../browser/test/browser/support.ts';
import { describeHolders } from '../../../../src/recording/views/values.ts';
import { plainLines } from '../../../../src/terminal-viewer/plain.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { runOf } from '../../../canvas/test/runs.ts';
import type { Recording } from '../../../../src/recording/recording.ts';

const solutions = Object.fromEntries(STEPS.map((step) => [`steps/${fileOf(step)}`, solutionOf(ROOT, step)]));
const browser = await launch();
const call = await startRunner(browser);
afterAll(() => browser.close());

/** The plain transcript without its story, which needs the animation and a Map that Playwright does not copy. */
function figuresOf(recording: Recording): string[] {
  return plainLines({ ...recording, probes: new Map() }).filter((row) => !row.startsWith('story ('));
}

const lessonRuns = new Map<string, Promise<PageRecording>>();

/** Several lessons and tests use the same runs, so each is recorded once. */
function lessonRun(args: string): Promise<PageRecording> {
  if (!lessonRuns.has(args)) lessonRuns.set(args, call('play', solutions, args));
  return lessonRuns.get(args)!;
}

describe.each(STEPS)('$folder', (step) => {
  const solution = solutionOf(ROOT, step);
  const report = (source: string, untilFailure = false): Promise<TestReport> =>
    call('test', { ...solutions, [`steps/${fileOf(step)}`]: source }, step.number, untilFailure);
  const run = async (source: string): Promise<StepOutcome> => (await report(source)).outcome;

  test('the solution passes, the starter fails, and written gaps are tested while one is open', async () => {
    expect(judgeRight(await run(solution), true)).toEqual([]);
    expect(judgeStarter(await run(starterOf(solution, step.number)), todosOf(solution, step.number))).toEqual([]);
    expect(holds(await run(starterOf(solution, step.number, 1)))).toBe(true);
  });

  test('every known mistake is caught by the same test as in the terminal', async () => {
    for (const mistake of mistakesOf(ROOT, step)) {
      const { source, where, reads } = mistake;
      const { outcome, replays } = await report(source!, !mayCrash(mistake));
      const failure = seenFailure(outcome);
      expect.soft(failure?.title, where).toBe(reads!.lines[0]!.replace(/^bonus: /, ''));
      expect.soft(messageProblems(failure!), where).toEqual([]);
      const replay = /rumor play (.*--scenario.*)/.exec(failure!.message!)?.[1];
      if (replay)
        expect((await call<PageRecording>('play', { ...solutions, ...replays }, replay)).fault).toBeUndefined();
    }
  });

  test("the lesson's play commands run", async () => {
    const lesson = readText(ROOT, `steps/${step.folder}/README.md`).replaceAll(' --plain', '');
    for (const args of new Set([String(step.number), ...(lesson.match(/(?<=rumor play )\d[^`\n]*/g) ?? [])])) {
      expect.soft((await lessonRun(args)).fault, args).toBeUndefined();
    }
  });
});

test('a half-written gap is named on every run, although the failing test is about another', async () => {
  const step = STEPS[4]!;
  const source = solutionOf(ROOT, step).replace('return this.turns.pop();', '');
  for (const untilFailure of [true, false]) {
    const files = { ...solutions, [`steps/${fileOf(step)}`]: source };
    const failure = seenFailure((await call<TestReport>('test', files, step.number, untilFailure)).outcome)!;
    expect(failure.message).toContain('check `nextTarget` first');
    expect(failure.exercises![0]).toBe('nextTarget');
  }
});

test('the page reports the runs that the lessons quote', async () => {
  expect.hasAssertions();
  const quotes = STEPS.flatMap(({ folder }) => quotesIn(readDocument(ROOT, `steps/${folder}/README.md`)));
  for (const { lines } of quotes.filter(({ mistake }) => mistake === undefined)) {
    const args = /rumor play (.*) --plain/.exec(lines[0]!)?.[1];
    if (args === undefined) continue;
    const run = await lessonRun(args);
    // For a write in a run about membership, the page records only the write, and not the terminal's `end:` line.
    const holders = (): string => `end: For "${run.key}", ${describeHolders(run, run.frames.at(-1)!)}.`;
    const transcript = lines[1]!.startsWith('… For "') ? [holders()] : figuresOf(run);
    expect.soft(compareQuote(lines.slice(1), transcript), args).toBeUndefined();
  }
});

test('a scenario file from a failure message can be played', async () => {
  const files = { ...solutions, '.workshop/replay.json': JSON.stringify({ nodes: 7 }) };
  const { scenario, fault } = await call<PageRecording>('play', files, '2 --scenario .workshop/replay.json');
  expect(scenario.nodes).toBe(7);
  expect(fault).toBeUndefined();
});

test("an incident's evidence comes from the learner's code, unless the reference is asked for", async () => {
  const run = ['7', '--scenario', 'incidents/3-deleted-account/scenario.json'];
  const file = 'steps/07-anti-entropy/anti-entropy.ts';
  const files = { ...solutions, [file]: solutions[file]!.replace('this.forgetTheOld();', '') };
  const stored = async (isReference: boolean) =>
    (
      await call<Observation>('observe', files, { run, conditions: [], hasEvidence: true }, isReference)
    ).evidence!.holdings.find(({ key }) => key === 'user:42')!.text;
  expect(await stored(false)).toContain('tombstone');
  expect(await stored(true)).toContain('"active"');
});

test('the shuffled hint comes from the plain solution', async () => {
  const { hints } = await call<TestReport>('test', solutions, 1);
  expect(hints.at(-1)!.text).toContain('hat.splice(');
});

test('one scenario gives the same figures in the terminal, the deck and the page', async () => {
  const settings = { nodes: '12', rounds: '25', fanout: '2', k: '3', seed: '4', loss: '0.1', kill: '3@4', cut: '6@5' };
  const flags = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]);
  const args = ['7', ...flags, '--write', '0=a@1', '--write', '9=b@8'];
  const { film: inTerminal } = await record(runForArguments(args, 'solutions').request);
  const inDeck = runOf({ ...settings, step: '7', view: 'values', writes: '1:0:a 8:9:b' });
  inDeck.seek(25);
  const expected = figuresOf(inTerminal!);
  expect(expected).toContainEqual(expect.stringContaining('not converged: 5 hold "a", 6 hold "b"'));
  expect(figuresOf(await lessonRun(args.join(' ')))).toEqual(expected);
  expect(figuresOf({ ...inDeck.film!, title: inTerminal!.title })).toEqual(expected);
});

test('a run with too many messages to draw is sampled, and keeps its figures', async () => {
  const { isSampled, fault, frames } = await lessonRun('1 --nodes 200 --fanout 30 --rounds 20');
  expect({ isSampled, fault }).toEqual({ isSampled: true, fault: undefined });
  expect(frames.at(-1)!.total.sent).toBe(200 * 30 * 20);
});

test('every console method that the types offer prints', async () => {
  const [declared] = /const console[^]*?^};/m.exec(readText(ROOT, 'steps/console.d.ts'))!;
  const methods = declared.match(/\w+(?=\()/g)!;
  const calls = methods.map((name) => `console.${name}(${name === 'assert' ? 'false, ' : ''}'<${name}>');`);
  const files = { [`steps/${fileOf(STEPS[0]!)}`]: `${calls.join('')} console.assert(true, '<silent>');` };
  const { outcome } = await call<TestReport>('test', files, 1, true);
  expect(outcome.printed.match(/(?<=<)\w+/g)).toEqual(methods);
});
