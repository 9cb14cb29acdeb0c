/** Runs one of a step's tests under guard, and reports its failure. */
import type { TestContext } from 'vitest';
import { classifyTodo } from '../../src/host/failure/failure.ts';
import { forbidWorld } from '../../src/host/node/forbid-globals.ts';
import { EndlessError, stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { failingEventIn } from '../../src/recording/events/failing-event.ts';
import { explanationIn } from '../../src/runner/tests/explanation.ts';
import { beat, patienceSeconds, tellFailure } from '../../src/runner/tests/heartbeat.ts';
import {
  EXAMPLES_ONLY_VARIABLE,
  FAILING_EVENT_VARIABLE,
  FURTHER,
  SKIP_OPEN_BONUS_VARIABLE,
  withCard,
  type FailedInput,
  type FailureDetails,
  type StepTestMeta,
} from '../../src/runner/tests/outcome.ts';
import { explained, Explained, explainEndless } from './ensure.ts';
import { findGapFault, type GapFault } from './gap-checks.ts';
import { ignoringInputChanges } from './guard-inputs.ts';
import { underEachOuterSeed } from './seed.ts';
import { currentInput, trackingInputs, type Tracking } from './test-input.ts';

export interface StepTest {
  readonly title: string;
  /** The check, or the whole test if it has none. */
  readonly body: () => void;
  readonly example?: () => void;
  readonly gaps: readonly string[];
}

/** What a part of a test threw, and for which input. */
interface Thrown {
  readonly error: unknown;
  readonly input: FailedInput;
}

interface TestFailure extends Required<Pick<FailureDetails, 'exercises' | 'input'>>, Pick<FailureDetails, 'example'> {
  readonly error: unknown;
  /** Runs the failed part again, without output. Undefined unless it fails in the same way. */
  readonly repeat: (options: AttemptOptions) => Thrown | undefined;
}

interface AttemptOptions extends Tracking {
  readonly prepare?: () => void;
  readonly timeShare?: number;
}

/** An example only shows its check's rule, so it gets this share of the time before an infinite loop is suspected. */
const EXAMPLE_TIME_SHARE = 0.1;
const TEST_FRAME = /^ +at .*\.test\.ts:\d+:\d+\)?$/m;

/** Once a test had to be stopped, the others would only keep the learner waiting. */
let hasStopped = false;
/** Only the failure that the learner sees is worth repeating. A process runs one test file. */
let hasReportedFailure = false;

/** `declaration` was created where the test is declared. */
export function runTest(test: StepTest, context: TestContext, declaration: Error): void {
  const found = findFailure(test);
  if (found === undefined) return;
  const isBonus = test.title.startsWith(FURTHER);
  if (isBonus && process.env[SKIP_OPEN_BONUS_VARIABLE] !== undefined) {
    context.skip(`open bonus task: ${messageOf(found.error)}`);
  }
  const { error, exercises, input, example } = isBonus ? found : report(test.title, found);
  (context.task.meta as StepTestMeta).failure = { exercises, input, example };
  throw error instanceof Error ? withTestFrame(error, declaration) : error;
}

function findFailure({ title, body, example, gaps }: StepTest): TestFailure | undefined {
  const failureOf = (part: () => void, { error, input }: Thrown): TestFailure => ({
    error,
    input,
    exercises: startingWith(error instanceof Explained ? error.explanation.gap : undefined, gaps),
    repeat(options) {
      const again = attempt(title, part, { ...options, isQuiet: true });
      return again !== undefined && messageOf(again.error) === messageOf(error) ? again : undefined;
    },
  });
  if (hasStopped) return failureOf(notRun, attempt(title, notRun)!);
  let inExample: Thrown | undefined;
  if (example)
    ignoringInputChanges(
      () => void (inExample = attempt(title, example, { timeShare: EXAMPLE_TIME_SHARE, inspect: '{}' })),
    );
  hasStopped = false;
  if (inExample === undefined && process.env[EXAMPLES_ONLY_VARIABLE] !== undefined) return undefined;
  const inCheck = underEachOuterSeed(() => attempt(title, hasStopped ? notRun : body));
  if (inCheck !== undefined)
    return { ...failureOf(body, inCheck), example: example && (inExample ? 'failed' : 'passed') };
  const alone = inExample && attempt(title, example!);
  return alone && { ...failureOf(example!, alone), example: 'failed alone' };
}

function notRun(): never {
  throw explained({
    did: 'was not run again, because it did not return in an earlier test',
    expected: 'to return immediately',
    because: 'each infinite loop takes a few seconds to detect',
  });
}

function attempt(title: string, part: () => void, options: AttemptOptions = {}): Thrown | undefined {
  const { prepare, timeShare = 1 } = options;
  beat(title);
  // Stopping a loop skips the `finally` blocks inside it, so the globals are restored from outside.
  let restoreWorld: (() => void) | undefined;
  const stopTracking = trackingInputs(title, options);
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
    return { error, input: error instanceof Explained ? error.input : currentInput() };
  } finally {
    restoreWorld?.();
    stopTracking();
  }
}

/** Reports a failure without waiting for the other tests. The first one also gets its faulty gap and its event. */
function report(title: string, found: TestFailure): TestFailure {
  const isFirst = !hasReportedFailure && !hasStopped && classifyTodo(messageOf(found.error)) === undefined;
  hasReportedFailure ||= isFirst;
  const fault = isFirst ? findGapFault((prepare) => found.repeat({ prepare })?.error) : undefined;
  const failure = fault === undefined ? found : attributed(found, fault);
  const { error, exercises, input, example } = failure;
  tellFailure(title, error, { exercises, input, example });

  // This comes after the report, so it does not delay the message.
  const card = process.env[FAILING_EVENT_VARIABLE];
  if (!isFirst || card === undefined || input.inspect === undefined) return failure;
  const history = failure.repeat({ inspect: withCard(input.inspect, JSON.parse(card)) })?.input.histories?.at(-1);
  return { ...failure, input: { ...input, event: history && failingEventIn(history) } };
}

/** Points a failure to the faulty gap. That drops the line that threw, which may be in a correct one. */
function attributed(failure: TestFailure, { gap, problem, isMissingArray }: GapFault): TestFailure {
  const error = failure.error as Error;
  const told = explanationIn(error.message);
  // A test has the better explanation for the gap that it is about, but sees a missing array only in `handle`.
  if (told !== undefined && error.cause === undefined && failure.exercises[0] === gap && !isMissingArray)
    return failure;
  const exercises = startingWith(gap, failure.exercises);
  // A plain `expect` says what it compared, which is not an error in the learner's code.
  if (error.name === 'AssertionError') return { ...failure, exercises };
  const { replay, ...symptom } = told ?? { did: `threw ${error.name}: ${error.message}`, expected: 'no error' };
  const because = `check \`${gap}\` first: it ${problem}`;
  return {
    ...failure,
    exercises,
    error: explained({ ...symptom, because, replay: replay === undefined ? undefined : () => replay }),
  };
}

/** Vitest shows the code that a stack points to, so this adds the line of the test file that `source` names. */
function withTestFrame(error: Error, source: Error): Error {
  const frame = TEST_FRAME.test(error.stack ?? '') ? undefined : TEST_FRAME.exec(source.stack ?? '')?.[0];
  if (frame !== undefined && !Object.isFrozen(error)) error.stack += `\n${frame}`;
  return error;
}

function startingWith(gap: string | undefined, gaps: readonly string[]): readonly string[] {
  return gap === undefined ? gaps : [...new Set([gap, ...gaps])];
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : '';
}
