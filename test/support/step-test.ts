/**
 * What the tests of the steps are written with: `test` runs a body under guard, and `ensure` fails
 * with a message that is written for the person who reads it.
 */
import { test as vitestTest } from 'vitest';
import { EndlessError, stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { FAILING_EVENT_VARIABLE, FURTHER, SKIP_OPEN_BONUS_VARIABLE } from '../../src/runner/tests/outcome.ts';
import { explanationIn, explanationText, type Explanation as Told } from '../../src/runner/tests/explanation.ts';
import { beat, patienceSeconds, tellFailure } from '../../src/runner/tests/heartbeat.ts';
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { underEachOuterSeed } from './seed.ts';
import { findGapFault, noteFailure, type GapFault } from './gap-checks.ts';
import { addFailingEvent, currentInput, noteCheck, repeatFailure, trackingInputs } from './test-input.ts';
import { classifyTodo } from '../../src/host/failure/failure.ts';

/** What a failure tells the learner. The command that shows the run is asked for only when the test fails: it may write a file. */
export interface Explanation extends Omit<Told, 'replay'> {
  readonly replay?: () => string;
  /** The failure is about the last event with a line that matches. Without it, about the last event. */
  readonly about?: RegExp;
  /** The gap that this failure points to, if it is not the first one that the test declares. */
  readonly gap?: string | undefined;
}

class Explained extends Error {
  override readonly name = 'Explained';
}

/**
 * Fails the test with an explanation unless `condition` holds. Where the same is ensured many times
 * over, a function keeps the words from being put together each time.
 */
export function ensure(condition: boolean, explanation: Explanation | (() => Explanation)): void {
  if (!condition) throw explained(typeof explanation === 'function' ? explanation() : explanation);
  noteCheck();
}

/** The failure that tells the learner so. */
export function explained({ replay, about, gap, ...rest }: Explanation): Error {
  const error = new Explained(explanationText({ ...rest, replay: replay?.() }));
  // The reader is the author of a step, not of this file: no frame of ours helps.
  error.stack = error.message;
  // A test that shrinks its input throws this error only after it has tried others.
  Reflect.set(error, 'input', currentInput(about));
  if (gap !== undefined) Reflect.set(error, 'gap', gap);
  noteFailure(error);
  return error;
}

let exercised: readonly string[] = [];

/**
 * Declares which gaps the following tests exercise, likeliest cause of a failure first. Hints start with these.
 * Each name is a function with a gap, or whatever else the step's hints are named after.
 */
export function exercises(...gaps: string[]): void {
  exercised = gaps;
}

/**
 * A test whose body runs without a clock and without unseeded randomness, and is stopped when it
 * does not come back: Vitest's own time-out cannot interrupt a loop.
 */
export function test(title: string, body: () => void): void {
  const gaps = exercised;
  vitestTest(title, (context) => {
    try {
      underEachOuterSeed(() => {
        beat(title);
        trackingInputs(title, () => stopAndExplain(patienceSeconds(), () => withoutWorld(body)));
      });
    } catch (error) {
      if (title.startsWith(FURTHER) && process.env[SKIP_OPEN_BONUS_VARIABLE] !== undefined) {
        context.skip(`open bonus task: ${error instanceof Error ? error.message : String(error)}`);
      }
      // Every runner reports the error, so the declaration travels on it.
      if (error instanceof Error) Reflect.set(error, 'exercises', startingWith(Reflect.get(error, 'gap'), gaps));
      if (title.startsWith(FURTHER)) throw error;
      if (isFirstFailure(error)) throw reportFirstFailure(title, error, body);
      tellFailure(title, error);
      throw error;
    }
  });
}

function startingWith(gap: string | undefined, gaps: readonly string[]): readonly string[] {
  return gap === undefined ? gaps : [...new Set([gap, ...gaps])];
}

/** A process runs one test file. */
let hasReportedFailure = false;

/** Only the failure that the learner sees is worth repeating. */
function isFirstFailure(error: unknown): error is Error {
  return !hasReportedFailure && !stopped && error instanceof Error && classifyTodo(error.message) === undefined;
}

/** Reports the failure without waiting for the other tests, and returns the error to throw. */
function reportFirstFailure(title: string, error: Error, body: () => void): Error {
  hasReportedFailure = true;
  const repeat = (prepare?: () => void): void => {
    beat(title);
    stopIfEndless(patienceSeconds() * 1000, () =>
      withoutWorld(() => {
        prepare?.();
        body();
      }),
    );
  };
  const fault = findGapFault((prepare) => repeatFailure(error, () => repeat(prepare)));
  const reported = fault === undefined ? error : attributed(error, fault);
  tellFailure(title, reported);
  // This comes after the report, so it does not delay the message.
  const card = process.env[FAILING_EVENT_VARIABLE];
  if (card !== undefined) {
    addFailingEvent(error, repeat, JSON.parse(card));
    Reflect.set(reported, 'input', Reflect.get(error, 'input'));
  }
  return reported;
}

/** Points a failure to the faulty gap. That drops the line that threw, which may be in a correct one. */
function attributed(error: Error, { gap, problem, isMissingArray }: GapFault): Error {
  const gaps: readonly string[] = Reflect.get(error, 'exercises');
  const told = explanationIn(error.message);
  // A test has the better explanation for the gap that it is about, but sees a missing array only in `handle`.
  if (told !== undefined && error.cause === undefined && gaps[0] === gap && !isMissingArray) return error;
  const symptom = told ?? { did: `threw ${error.name}: ${error.message}`, expected: 'no error' };
  const result = new Explained(explanationText({ ...symptom, because: `check \`${gap}\` first: it ${problem}` }));
  return Object.assign(result, { stack: result.message, input: Reflect.get(error, 'input'), exercises: startingWith(gap, gaps) });
}

/** What a test says when code throws in a certain situation, or does not come back. */
export interface Situation extends Omit<Explanation, 'did'> {
  /** The same as `given`, but beginning with "when". */
  readonly when?: string;
}

function explainedIn({ when, given = when?.replace(/^when /, ''), ...rest }: Situation, did: string): Error {
  return explained({ ...rest, given, did });
}

/** The situation that the code is in now. It stays when a loop is stopped: no `finally` runs then. */
let situation: Situation | undefined;

/**
 * Runs `body`, in a situation that code which did not think of it throws in, or never comes back from.
 * Such a failure says little by itself: its line is where it showed, and may be right.
 */
export function inSituation<T>(now: Situation, body: () => T): T {
  situation = now;
  try {
    return body();
  } catch (error) {
    // Whatever else is thrown, a TODO say, was thrown to be read.
    if (!(error instanceof TypeError || error instanceof RangeError)) throw error;
    const explanation = explainedIn(now, `threw ${error.name}: ${error.message}`);
    // With it comes the line of the learner's code.
    explanation.cause = error;
    throw explanation;
  } finally {
    situation = undefined;
  }
}

/** Once a body had to be stopped, the others would only keep the learner waiting. */
let stopped = false;

function stopAndExplain(seconds: number, body: () => void): void {
  ensure(!stopped, {
    did: 'was not run again, because it did not return in an earlier test',
    expected: 'to return immediately',
    because: 'each infinite loop takes a few seconds to detect',
  });
  situation = undefined;
  try {
    stopIfEndless(seconds * 1000, body);
  } catch (error) {
    if (!(error instanceof EndlessError)) throw error;
    stopped = true;
    if (situation !== undefined) throw explainedIn(situation, error.message);
    ensure(false, {
      did: error.message,
      expected: 'to return immediately',
      because: `${error.because}: check the exit condition of each loop`,
    });
  }
}
