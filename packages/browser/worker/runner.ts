/** The only place where learner code runs. */
import { stepExports, versions } from 'generated:tests';
import { indexOfStep, stepAt } from '../../../src/course/content/course-steps.ts';
import { fileOf, kindOf, testFileOf, type Step } from '../../../src/course/content/step.ts';
import { hintsForFile, orderHints, shuffledGaps } from '../../../src/course/source/shuffled-hints.ts';
import { findModuleProblem } from '../../../src/course/source/module-problems.ts';
import { placeIn } from '../../../src/course/source/stack-location.ts';
import { classifyMissingName, classifyTodo, STACK_FRAMES } from '../../../src/host/failure/failure.ts';
import { watchLeftovers } from '../../../src/host/watchdog/leftovers.ts';
import { turns } from '../../../src/host/watchdog/turns.ts';
import { tryApplication, type TryJob } from '../../../src/runner/recording/try-application.ts';
import { runTests, type TestLoader, type Trial } from '../../../src/runner/quick/run-tests.ts';
import { UnsupportedError } from '../../../src/runner/quick/unsupported.ts';
import { findFaultyGap } from '../../../src/runner/tests/find-faulty-gap.ts';
import { gapToHint } from '../../../src/runner/tests/hint-choice.ts';
import { historiesIn } from '../../../src/runner/tests/failed-input.ts';
import type { NodeHistory } from '../../../src/recording/events/history.ts';
import {
  firstFailure,
  INSPECT_VARIABLE,
  withCard,
  type StepOutcome,
  type Trouble,
} from '../../../src/runner/tests/outcome.ts';
import { locationLines, verdictParts, warningLines } from '../../../src/runner/tests/render-outcome.ts';
import { givenCode, lineOfGap, readPartialStep } from '../../../src/course/source/partial-step.ts';
import { judgeFile } from '../../../src/runner/tests/verdict.ts';
import { filesBelow, mount, replaceFile } from './files.ts';
import { allowMoreTime, resetLoopLimit } from './loop-limit.ts';
import { EndlessError } from '../../../src/host/failure/endless.ts';
import { process } from '../fakes/process.ts';
import type { Files, GapHints, ResultText, RunnerApi, TestReport } from '../shared/protocol.ts';
import { fillOpenGaps, trustIfReference } from './choose-code.ts';
import { explore, inspectHunt } from './explore.ts';
import { captureConsole, describeNodeOnly, rejectingSyntaxErrors, setLineMarks } from './learner-code.ts';
import { SUCRASE } from './module-compiler.ts';
import { loadPlayground, playRound } from './playground.ts';
import { compare, inspect, measure, observe, record, trial } from './record.ts';
import { serve, CompileError } from './serve.ts';
import { createTestLoader, skipRemainingTests } from './test-loader.ts';
import { WORKSHOP } from './files.ts';
import { BROWSER } from './runtime.ts';
import { exportLibrary } from './export-library.ts';

const NODE_GLOBALS = ['process', 'Buffer', 'global', 'setImmediate'];

// `runTests` sets this too, which would otherwise count as a changed global.
Error.stackTraceLimit = STACK_FRAMES;
/** Undefined until the first call, which a worker always accepts. */
let hasLeftovers: (() => boolean) | undefined;
let isCancelled = false;

serve<RunnerApi>(
  {
    test,
    testAsWritten,
    locate,
    play: withFiles(record),
    observe: withFiles(observe),
    measure: withFiles(measure),
    trial: withFiles(trial),
    tryApplication: withFiles((request: TryJob['request']) => tryApplication(BROWSER, request)),
    inspect: withFiles(inspect, { marksLines: true }),
    compare: withFiles(compare),
    inspectTest: withFiles(inspectTest, { marksLines: true }),
    inspectHunt: withFiles(inspectHunt, { marksLines: true }),
    explore: withFiles(explore),
    loadPlayground: withFiles(loadPlayground),
    playRound,
    exportLibrary: withFiles(exportLibrary),
  },
  { onCancel: cancel, isSpent },
);

function isSpent(method: keyof RunnerApi): boolean {
  // A round continues with the code that is loaded.
  if (hasLeftovers !== undefined) return method !== 'playRound' && hasLeftovers();
  hasLeftovers = watchLeftovers();
  return false;
}

function cancel(): void {
  isCancelled = true;
  skipRemainingTests();
}

function begin(files: Files, marksLines = false): void {
  setLineMarks(marksLines);
  delete process.env[INSPECT_VARIABLE];
  isCancelled = false;
  mount(files);
  resetLoopLimit();
  // A simulation in this worker may have left its listener behind.
  turns.onBegin = () => {};
}

function withFiles<A extends unknown[], R>(
  command: (...args: A) => Promise<R>,
  { marksLines = false } = {},
): (files: Files, ...args: A) => Promise<R> {
  return (files, ...args) => {
    begin(files, marksLines);
    return rejectingSyntaxErrors(() => command(...args));
  };
}

async function testAsWritten(files: Files, number: number, options: Trial): Promise<StepOutcome> {
  begin(files);
  const step = stepAt(number);
  trustIfReference(step);
  return runStep(step, options);
}

async function runStep(step: Step, options: Trial): Promise<StepOutcome> {
  const printer = captureConsole();
  const loader = createTestLoader();
  try {
    const outcome = await runTests(WORKSHOP, step, loader, options);
    return { ...outcome, printed: printer.text, trouble: needsNode(firstFailure(outcome)) };
  } catch (error) {
    const trouble = error instanceof UnsupportedError ? unsupportedTest(error, step, loader) : troubleOf(error);
    return { step: step.number, tests: [], printed: printer.text, trouble: needsNode(trouble) ?? trouble };
  }
}

async function test(files: Files, number: number, untilFailure = false, isPatient = false): Promise<TestReport> {
  if (isPatient) allowMoreTime();
  begin(files);
  const step = stepAt(number);
  trustIfReference(step);
  const path = `steps/${fileOf(step)}`;
  const source = files[path]!;
  const [given, partial] = [givenCode(WORKSHOP, step) ?? source, readPartialStep(WORKSHOP, 'steps', step)];
  const findObjection = (): Trouble | undefined =>
    findModuleProblem(path, (name) => files[name] ?? WORKSHOP.read(name), SUCRASE);
  const file = {
    step: number,
    path,
    source,
    given,
    partial,
    exports: stepExports[indexOfStep(number)]!,
    findObjection,
  };
  const outcome = await judgeFile(file, (filled) => {
    replaceFile(path, filled ?? source);
    return runStep(step, { untilFailure });
  });
  const gap = gapToHint(outcome, source);
  return {
    outcome,
    text: textOf(outcome),
    ...hintsFor(files, outcome, gap),
    replays: filesBelow('.workshop'),
    gapLine: lineOfGap(source, gap),
  };
}

function textOf(outcome: StepOutcome): ResultText {
  const { explained, counted } = verdictParts(WORKSHOP, outcome);
  const failure = firstFailure(outcome);
  const location =
    failure === undefined ? [] : locationLines(failure, { tested: { step: outcome.step, files: WORKSHOP } });
  return { warnings: warningLines(outcome), details: outcome.trouble ? explained : location, counts: counted };
}

async function inspectTest(number: number, input: string): Promise<readonly NodeHistory[]> {
  const step = stepAt(number);
  fillOpenGaps(step);
  process.env[INSPECT_VARIABLE] = withCard(input, step.card);
  return historiesIn(await runTests(WORKSHOP, step, createTestLoader(), {}));
}

async function locate(files: Files, outcome: StepOutcome): Promise<GapHints> {
  begin(files);
  const step = stepAt(outcome.step);
  const gap = await findFaultyGap(WORKSHOP, 'steps', step, outcome, async (source) => {
    const trial = await test({ ...files, [`steps/${fileOf(step)}`]: source }, step.number, true);
    return isCancelled ? undefined : trial.outcome;
  });
  return hintsFor(files, outcome, gap);
}

function hintsFor(files: Files, outcome: StepOutcome, gap: string | undefined): GapHints {
  const step = stepAt(outcome.step);
  const shuffled = shuffledGaps(WORKSHOP.read(`plain/${fileOf(step)}`) ?? '');
  const isWritten = outcome.gaps === undefined;
  const ordered = orderHints(
    versions[indexOfStep(step.number)]!.hints,
    shuffled,
    gap,
    isWritten,
    kindOf(step).hasLevels,
  );
  return { gap, hints: hintsForFile(ordered, files[`steps/${fileOf(step)}`]!) };
}

/** Code that uses Node's globals may pass in the terminal. */
function needsNode({ missing, place }: Partial<Trouble> = {}): Trouble | undefined {
  if (missing?.kind !== 'variable' || !NODE_GLOBALS.includes(missing.name)) return undefined;
  return { message: describeNodeOnly(missing.name), place };
}

function unsupportedTest({ message, stack = '' }: UnsupportedError, step: Step, loader: TestLoader): Trouble {
  const place = loader.placeInTest?.(stack);
  return { message: `${testFileOf(step)}${place === undefined ? '' : `:${place.line}`}: ${message}` };
}

function troubleOf(error: unknown): Trouble {
  if (error instanceof CompileError)
    return { message: error.message, isSyntax: true, place: { file: error.path, line: 1 } };
  if (error instanceof EndlessError) return { message: `While loading, your code ${error.message}.`, stopped: true };
  const stack = error instanceof Error ? error.stack : undefined;
  const message = String(error);
  const place = placeIn(stack ?? '', '/steps', WORKSHOP);
  return { message, place, failure: classifyTodo(message), missing: classifyMissingName(message) };
}
