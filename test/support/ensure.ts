/** Fails a step's test with a message that is written for the learner. */
import { explanationText, type Explanation as Told } from '../../src/runner/tests/explanation.ts';
import { noteFailure } from './gap-checks.ts';
import { currentInput, noteCheck } from './test-input.ts';
import type { EndlessError } from '../../src/host/failure/endless.ts';
import type { FailedInput } from '../../src/runner/tests/outcome.ts';
import { currentTranscript, type Transcript } from './transcript.ts';

/** What a failure tells the learner. `replay` is called only when the test fails, because it may write a file. */
export interface Explanation extends Omit<Told, 'given' | 'replay'> {
  /** One event, or several in their order. */
  readonly given?: string | readonly string[] | undefined;
  /** Replaces `because` below the test's example, if `because` may be true only of the check's own case. */
  readonly rule?: string | undefined;
  readonly replay?: () => string | undefined;
  readonly picture?: FailedInput['picture'];
  /** The failure is about the last event with a line that matches. Without it, about the last event. */
  readonly about?: RegExp;
  /** The gap that this failure points to, if it is not the first one that the test declares. */
  readonly gap?: string | undefined;
  /** The parts that name no value of this case, and so also describe the test's example. */
  readonly general?: readonly ('did' | 'expected')[];
}

/** A line of a stack that is in a test file, as V8 or Firefox writes it. */
export const TEST_FRAME = /^(?: +at |\S*@).*\.test\.ts:\d+:\d+\)?$/m;

export class Explained extends Error {
  override readonly name = 'Explained';
  // Vitest prints an error's public fields.
  readonly #explanation: Explanation;
  readonly #replay: string | undefined;
  readonly #input: FailedInput;
  readonly #transcript = currentTranscript();

  constructor(explanation: Explanation, options?: ErrorOptions) {
    const replay = explanation.replay?.();
    super(explanationText({ ...explanation, given: [explanation.given ?? []].flat(), replay }), options);
    keepTestFrame(this);
    this.#replay = replay;
    this.#explanation = explanation;
    // A test that shrinks its input throws this error only after it has tried others.
    this.#input = { ...currentInput(explanation.about), ...(explanation.picture && { picture: explanation.picture }) };
    noteFailure(this);
  }

  get explanation(): Explanation {
    return this.#explanation;
  }

  /** The message as plain data. */
  get parts(): Told {
    const { given = [], did, expected, because } = this.#explanation;
    return {
      given: given.length === 0 ? undefined : [given].flat(),
      did,
      expected,
      because,
      replay: this.#replay,
    };
  }

  get transcript(): Transcript | undefined {
    return this.#transcript;
  }

  get input(): FailedInput {
    return this.#input;
  }
}

/**
 * Fails the test with an explanation unless `condition` holds. Where the same is ensured many times
 * over, a function keeps the words from being put together each time.
 */
export function ensure(condition: boolean, explanation: Explanation | (() => Explanation)): void {
  if (!condition) throw explained(typeof explanation === 'function' ? explanation() : explanation);
  noteCheck();
}

/**
 * Of the frames, only the test file's helps the learner. It is looked up on first use: Vitest maps every frame to its
 * source, which doubles the time of a test that discards hundreds of errors while it shrinks its input.
 */
function keepTestFrame(error: Error): void {
  const { message } = error;
  const origin = new Error();
  let stack: string | undefined;
  // Redefining the property would format the frames.
  delete error.stack;
  Object.defineProperty(error, 'stack', {
    configurable: true,
    get: () => (stack ??= [message, ...(TEST_FRAME.exec(origin.stack ?? '') ?? [])].join('\n')),
    set(text: string) {
      stack = text;
    },
  });
}

/** The error that `ensure` throws. */
export function explained(explanation: Explanation): Explained {
  return new Explained(explanation);
}

/** What a test says when code throws in a certain situation, or does not return. */
export interface Situation extends Omit<Explanation, 'did'> {
  /** The same as `given`, but beginning with "when". */
  readonly when?: string;
}

/** It stays set when a loop is stopped, because no `finally` runs then. */
let situation: Situation | undefined;

/** Explains an error or an infinite loop in `body`. By itself, such a failure names a line that may be correct. */
export function inSituation<T>(now: Situation, body: () => T): T {
  situation = now;
  try {
    return body();
  } catch (error) {
    // Other errors, such as a TODO, were written to be read.
    if (!(error instanceof TypeError || error instanceof RangeError)) throw error;
    throw explainedIn(now, `threw ${error.name}: ${error.message}`, { cause: error });
  } finally {
    situation = undefined;
  }
}

export function explainEndless(error: EndlessError): Explained {
  const stoppedIn = situation ?? {
    expected: 'to return immediately',
    because: `${error.because}: check the exit condition of each loop`,
  };
  situation = undefined;
  return explainedIn(stoppedIn, error.message, { cause: new Error(error.message) });
}

function explainedIn({ when, given, ...rest }: Situation, did: string, options?: ErrorOptions): Explained {
  return new Explained({ ...rest, given: given ?? when?.replace(/^when /, ''), did }, options);
}
