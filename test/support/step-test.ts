/**
 * What the tests of the steps are written with: `test` runs a body under guard, and `ensure` fails
 * with a message that is written for the person who reads it.
 */
import { test as vitestTest } from 'vitest';
import { EndlessError, stopIfEndless } from '../../src/host/watchdog/cpu-limit.ts';
import { FAILING_EVENT_VARIABLE, FURTHER, SKIP_OPEN_BONUS_VARIABLE } from '../../src/runner/tests/outcome.ts';
import { explanationText, type Explanation as Told } from '../../src/runner/tests/explanation.ts';
import { beat, patienceSeconds, tellFailure } from '../../src/runner/tests/heartbeat.ts';
import { withoutWorld } from '../../src/host/node/forbid-globals.ts';
import { underEachOuterSeed } from './seed.ts';
import { addFailingEvent, currentInput, noteCheck, trackingInputs } from './test-input.ts';
import { classifyTodo } from '../../src/host/failure/failure.ts';

/** What a failure tells the learner. The command that shows the run is asked for only when the test fails: it may write a file. */
export interface Explanation extends Omit<Told, 'replay'> {
  readonly replay?: () => string;
  /** The event view opens on the last event with a line that matches. Without it, on the last event. */
  readonly about?: RegExp;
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
export function explained({ replay, about, ...rest }: Explanation): Error {
  const error = new Explained(explanationText({ ...rest, replay: replay?.() }));
  // The reader is the author of a step, not of this file: no frame of ours helps.
  error.stack = error.message;
  // A test that shrinks its input throws this error only after it has tried others.
  Reflect.set(error, 'input', currentInput(about));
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
      if (error instanceof Error) Reflect.set(error, 'exercises', gaps);
      // Who waits for the verdict need not wait for the other tests.
      if (!title.startsWith(FURTHER)) {
        tellFailure(title, error);
        recordFirstFailure(title, error, body);
      }
      throw error;
    }
  });
}

/** The failure whose event has been recorded. A process runs one test file. */
let recorded: Error | undefined;

/** This comes after the failure has been reported, so it does not delay the message. */
function recordFirstFailure(title: string, error: unknown, body: () => void): void {
  if (process.env[FAILING_EVENT_VARIABLE] === undefined || recorded !== undefined || stopped) return;
  if (!(error instanceof Error) || classifyTodo(error.message) !== undefined) return;
  recorded = error;
  beat(title);
  addFailingEvent(error, () => stopIfEndless(patienceSeconds() * 1000, () => withoutWorld(body)));
}

/** What a test says when code throws in a certain situation, or does not come back. */
export interface Situation extends Omit<Explanation, 'did'> {
  /** It follows `threw TypeError: …` or `did not come back …`, so it begins with `when`. */
  readonly when: string;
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
    const explanation = explained({ ...now, did: `threw ${error.name}: ${error.message}\n${now.when}` });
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
    if (situation !== undefined) throw explained({ ...(situation as Situation), did: `${error.message},\n${(situation as Situation).when}` });
    ensure(false, {
      did: error.message,
      expected: 'to return immediately',
      because: `${error.because}: check the exit condition of each loop`,
    });
  }
}
