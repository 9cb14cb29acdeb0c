/** Runs one of a step's tests under guard, and reports its failure. */
import type { TestContext } from 'vitest';
import { classifyTodo, STACK_FRAMES } from '../../src/host/failure/failure.ts';
import { forbidWorld } from '../../src/host/node/forbid-globals.ts';
import { NodeFault } from '../../src/host/node/node-fault.ts';
import { stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { EndlessError } from '../../src/host/failure/endless.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { failingEventIn } from '../../src/recording/events/failing-event.ts';
import { explanationText, FURTHER_CASE } from '../../src/runner/tests/explanation.ts';
import { beat, patienceSeconds, tellFailure } from '../../src/runner/tests/heartbeat.ts';
import {
  EXAMPLES_ONLY_VARIABLE,
  FAILING_EVENT_VARIABLE,
  FURTHER,
  isCrash,
  SKIP_OPEN_BONUS_VARIABLE,
  withCard,
  type FailedInput,
  type FailureDetails,
  type StepTestMeta,
} from '../../src/runner/tests/outcome.ts';
import { explained, Explained, explainEndless, TEST_FRAME, type Explanation } from './ensure.ts';
import { explainExample, watchAssertions } from './explain-example.ts';
import { findGapFault, type GapFault } from './gap-checks.ts';
import { deferInputChanges, ignoringInputChanges, watchInputChanges } from './guard-inputs.ts';
import { underEachOuterSeed } from './seed.ts';
import { captureInput, noteReplay, trackingInputs, type Tracking } from './test-input.ts';
import { currentTranscript, type Transcript } from './transcript.ts';

export interface StepTest {
  readonly title: string;
  /** The check, or the whole test if it has none. */
  readonly body: () => void;
  readonly example?: () => void;
  readonly gaps: readonly string[];
  /** The body is in the test file and has no check, so its assertions are explained like an example's. */
  readonly isUnchecked?: boolean;
  /** All the checks above this test, if a filter has kept any of them from running. */
  readonly earlier?: readonly StepTest[] | undefined;
}

/** What a part of a test threw, and for which input. */
interface Thrown {
  readonly error: unknown;
  readonly transcript: Transcript | undefined;
  readonly inputAt: (about?: RegExp) => FailedInput;
  /** Runs that part again, without output. Undefined unless it fails in the same way. */
  readonly repeat: (options: AttemptOptions) => Thrown | undefined;
}

/** A test's failure, as the learner gets it. */
interface TestFailure extends Pick<FailureDetails, 'example'> {
  /** The part of the test that it describes. */
  readonly thrown: Thrown;
  readonly given: readonly string[];
  /** Undefined if the error speaks for itself. */
  readonly explanation: Explanation | undefined;
  readonly exercises: readonly string[];
  /** The fault is in another gap than the line that threw. */
  readonly isAttributed?: boolean;
}

interface AttemptOptions extends Tracking {
  readonly isExample?: boolean;
  readonly watchesAssertions?: boolean | undefined;
  readonly prepare?: () => void;
}

/** After an example had to be stopped, its check gets only this share of the time to find out why. */
const DIAGNOSIS_TIME_SHARE = 0.1;

/** Once a test had to be stopped, the others would only keep the learner waiting. */
let hasStopped = false;
/** Only the failure that the learner sees is worth repeating. A process runs one test file. */
let hasReportedFailure = false;

/** `declaration` was created where the test is declared. */
export function runTest(test: StepTest, context: TestContext, declaration: Error): void {
  const dependsOnEarlier = watchInputChanges();
  const found = findFailure(test) ?? (dependsOnEarlier() ? findFailureAfterEarlier(test) : undefined);
  if (found === undefined) return;
  // The test has called `context.skip()`.
  if (Object(found.thrown.error).code === 'VITEST_PENDING') throw found.thrown.error;
  const isBonus = test.title.startsWith(FURTHER);
  const isFirst = !isBonus && !hasReportedFailure && !hasStopped && !isTodo(found.thrown.error);
  hasReportedFailure ||= isFirst;
  const fault = isFirst ? findGapFault((prepare) => found.thrown.repeat({ prepare })?.error) : undefined;
  const failure = fault === undefined ? found : attributed(found, fault);
  const error = errorOf(failure, declaration);
  const { thrown, explanation, exercises, example } = failure;
  const input = thrown.inputAt(explanation?.about);
  const parts = error instanceof Explained ? error.parts : undefined;
  const hasThrown = causeOf(thrown) instanceof Error && !isTodo(thrown.error);
  const details = {
    ...(hasThrown && { hasThrown }),
    ...(hasStopped && { isStopped: hasStopped }),
    exercises,
    example,
    input,
    explanation: parts,
    given: failure.given.flatMap((text) => text.split('\n')),
  };
  // The learner gets the message first, without waiting for its event or for the other tests.
  if (!isBonus) tellFailure(test.title, error, details);
  // Any crash may turn out to be the simplest, which is then the one to show.
  const mayBeShown = isFirst || (isCrash(details) && !isBonus && !hasStopped);
  (context.task.meta as StepTestMeta).failure = { ...details, input: mayBeShown ? withEvent(input, failure) : input };
  if (isBonus && process.env[SKIP_OPEN_BONUS_VARIABLE] !== undefined)
    context.skip(`open bonus task:\n${messageOf(error)}`);
  throw error;
}

/** One test reports the inputs that all earlier ones have changed. Alone, it must give the same verdict. */
function findFailureAfterEarlier(test: StepTest): TestFailure | undefined {
  if (test.earlier === undefined) return undefined;
  deferInputChanges();
  for (const { title, body } of test.earlier) {
    if (!hasStopped) attempt(title, body, { isQuiet: true });
  }
  return findFailure(test);
}

function findFailure({ title, body, example, gaps, isUnchecked }: StepTest): TestFailure | undefined {
  if (hasStopped) return failureOf(attempt(title, notRun)!, gaps);
  const inExample = example && ignoringInputChanges(() => attempt(title, example, { isExample: true }));
  if (inExample === undefined && process.env[EXAMPLES_ONLY_VARIABLE] !== undefined) return undefined;
  const inCheck = underEachOuterSeed(() =>
    attempt(title, body, { isQuiet: inExample !== undefined, watchesAssertions: isUnchecked }),
  );
  if (inExample !== undefined && !isOtherFault(inExample, inCheck)) return failureOfExample(inExample, inCheck, gaps);
  if (inCheck === undefined) return undefined;
  const failure = failureOf(inCheck, gaps);
  if (isUnchecked) return { ...failure, explanation: failure.explanation ?? explanationOf(inCheck) };
  if (example === undefined) return failure;
  return {
    ...failure,
    example: inExample === undefined ? 'passed' : 'failed',
    given: failure.given.length === 0 ? ['a further case'] : [FURTHER_CASE, ...failure.given],
  };
}

/** The reason why the code threw in the check says nothing about an example in which it returned. */
function isOtherFault({ transcript }: Thrown, inCheck: Thrown | undefined): boolean {
  return transcript?.isInCode === false && inCheck?.error instanceof Explained && inCheck.error.cause !== undefined;
}

function failureOf(thrown: Thrown, gaps: readonly string[]): TestFailure {
  const { error, transcript } = thrown;
  const explanation = error instanceof Explained ? error.explanation : undefined;
  const parts = explanation?.given === undefined ? [transcript?.given()] : [transcript?.setup?.(), explanation.given];
  const given = parts.flatMap((part) => part ?? []);
  return { thrown, given, explanation, exercises: startingWith(explanation?.gap, gaps) };
}

function failureOfExample(thrown: Thrown, inCheck: Thrown | undefined, gaps: readonly string[]): TestFailure {
  const explanation = explanationOf(thrown, inCheck?.error) ?? failureOf(thrown, gaps).explanation;
  return {
    thrown,
    given: thrown.transcript?.given() ?? [],
    explanation,
    exercises: startingWith(explanation?.gap, gaps),
    example: inCheck === undefined ? 'failed alone' : 'failed',
  };
}

function explanationOf({ error, transcript }: Thrown, diagnosis?: unknown): Explanation | undefined {
  if (!(error instanceof Error) || transcript === undefined) return undefined;
  return explainExample(error, transcript, diagnosis instanceof Explained ? diagnosis : undefined);
}

function notRun(): never {
  throw explained({
    did: 'was not run again, because it did not return in an earlier test',
    expected: 'to return immediately',
    because: 'each infinite loop takes a few seconds to detect',
  });
}

function attempt(title: string, part: () => void, options: AttemptOptions = {}): Thrown | undefined {
  const { prepare, isExample, watchesAssertions = isExample } = options;
  const timeShare = hasStopped ? DIAGNOSIS_TIME_SHARE : 1;
  beat(title);
  // Stopping a loop skips the `finally` blocks inside it, so the globals are restored from outside.
  let restoreWorld: (() => void) | undefined;
  const stopTracking = trackingInputs(isExample ? `example: ${title}` : title, options);
  const stopWatching = watchesAssertions ? watchAssertions() : undefined;
  // Vitest's ten frames reach neither the test's line nor a second lap of an endless recursion.
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', Math.max(stackTraceLimit, STACK_FRAMES));
  try {
    stopIfEndless(timeShare * patienceSeconds() * 1000, () => {
      restoreWorld = forbidWorld();
      prepare?.();
      part();
    });
    return undefined;
  } catch (thrown) {
    if (thrown instanceof EndlessError) hasStopped = true;
    const error = thrown instanceof EndlessError ? explainEndless(thrown) : thrown;
    const repeat: Thrown['repeat'] = (changes) => {
      const run = (): Thrown | undefined =>
        attempt(title, part, { ...changes, isExample, watchesAssertions, isQuiet: true });
      const again = isExample ? ignoringInputChanges(run) : run();
      return again !== undefined && messageOf(again.error) === messageOf(error) ? again : undefined;
    };
    if (error instanceof Explained) return { error, repeat, transcript: error.transcript, inputAt: () => error.input };
    const transcript = currentTranscript();
    if (error instanceof NodeFault && transcript?.replay !== undefined) noteReplay(transcript.replay());
    return { error, repeat, transcript, inputAt: captureInput() };
  } finally {
    Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
    restoreWorld?.();
    stopWatching?.();
    stopTracking();
  }
}

/** Repeats the failure with its node recorded, if watch mode wants to draw the failing event. */
function withEvent(input: FailedInput, { thrown, explanation }: TestFailure): FailedInput {
  const card = process.env[FAILING_EVENT_VARIABLE];
  if (card === undefined || input.inspect === undefined) return input;
  const again = thrown.repeat({ inspect: withCard(input.inspect, JSON.parse(card)) });
  const history = again?.inputAt(explanation?.about).histories?.at(-1);
  return { ...input, event: history && failingEventIn(history) };
}

/** Points a failure to the faulty gap. */
function attributed(failure: TestFailure, { gap, problem, isMissingArray }: GapFault): TestFailure {
  const { thrown, explanation } = failure;
  const error = thrown.error as Error;
  const exercises = startingWith(gap, failure.exercises);
  // A test has the better explanation for the gap that it is about, but sees a missing array only in `handle`.
  const isExplained = explanation !== undefined && causeOf(thrown) === undefined;
  if (isExplained && failure.exercises[0] === gap && !isMissingArray) return failure;
  // A plain `expect` says what it compared, which is not an error in the learner's code.
  if (explanation === undefined && error.name === 'AssertionError') return { ...failure, exercises };
  const symptom = explanation ?? { did: `threw ${error.name}: ${error.message}`, expected: 'no error' };
  const because = `check \`${gap}\` first: it ${problem}`;
  return { ...failure, exercises, explanation: { ...symptom, because }, isAttributed: true };
}

/** What the learner's code threw, if it did. Its stack has the line. */
function causeOf({ error, transcript }: Thrown): unknown {
  if (error instanceof Explained) return error.cause;
  return transcript?.isInCode ? error : undefined;
}

/** Vitest shows the code that a stack points to, so this one leads to the test file. */
function errorOf({ thrown, given, explanation, isAttributed }: TestFailure, declaration: Error): unknown {
  const original = thrown.error;
  // Each runner would describe such a value in its own way.
  if (!(original instanceof Error)) {
    return Object.assign(new Error(`the code threw ${brief(original)}, which is not an Error`), { name: 'Explained' });
  }
  const frame = TEST_FRAME.exec(`${original.stack}\n${declaration.stack}`)?.[0] ?? '';
  if (explanation !== undefined) {
    const cause = isAttributed ? undefined : causeOf(thrown);
    const error = new Explained({ ...explanation, given }, cause === undefined ? {} : { cause });
    error.stack = `${error.message}\n${frame}`;
    return error;
  }
  const { name, cause, stack = '' } = original;
  const message =
    given.length === 0 || isTodo(original) ? original.message : `${original.message}\n${explanationText({ given })}`;
  // The original's own fields have what Vitest needs for a diff.
  const error = new Error(message, cause === undefined ? {} : { cause });
  return Object.assign(error, original, { name, message, stack: stack.includes(frame) ? stack : `${stack}\n${frame}` });
}

function isTodo(error: unknown): boolean {
  return classifyTodo(messageOf(error)) !== undefined;
}

function startingWith(gap: string | undefined, gaps: readonly string[]): readonly string[] {
  return gap === undefined ? gaps : [...new Set([gap, ...gaps])];
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : '';
}
