/**
 * Explains a failed example. What was given, done and expected comes from the example's own run, so it cannot differ
 * from the test file. The reason comes from the check, if the test has one.
 */
import { chai } from 'vitest';
import { classifyTodo } from '../../src/host/failure/failure.ts';
import { messageText } from '../../src/host/node/notation.ts';
import { Explained, type Explanation } from './ensure.ts';
import { NO_EVENT, noteCheck } from './test-input.ts';
import { valueText } from './traced.ts';
import { inOrder, type Observation, type Transcript } from './transcript.ts';

/** A call of `expect` that has failed. */
interface FailedAssertion {
  readonly matcher: string;
  readonly isNegated: boolean;
  readonly actual: unknown;
  readonly expected: unknown;
  /** The second argument of `expect`. */
  readonly label: string | undefined;
}

type Matcher = (...args: unknown[]) => unknown;

const EQUALITY = ['toBe', 'toEqual', 'toMatchObject', 'toBeUndefined'];

const assertions = new WeakMap<object, FailedAssertion>();

const prototype = chai.Assertion.prototype as unknown as Record<string, Matcher>;
const names = Object.getOwnPropertyNames(prototype).filter((name) => /^to[A-Z]/.test(name));
const originals = Object.fromEntries(names.map((name) => [name, prototype[name]!]));
const watchers = Object.fromEntries(names.map((name) => [name, watched(name)]));

/** Notes what each matcher was asked, until the returned function is called. An error has that only as text. */
export function watchAssertions(): () => void {
  Object.assign(prototype, watchers);
  return () => Object.assign(prototype, originals);
}

function watched(matcher: string): Matcher {
  return function (this: object, ...args) {
    const [actual, label, negate] = ['object', 'message', 'negate'].map((name) => chai.util.flag(this, name));
    try {
      const result = originals[matcher]!.apply(this, args);
      noteCheck();
      return result;
    } catch (error) {
      assertions.set(Object(error), { matcher, isNegated: negate === true, actual, expected: args[0], label });
      throw error;
    }
  };
}

/** Undefined if the example's error speaks for itself, such as a TODO. `diagnosis` is the failure of its check. */
export function explainExample(error: Error, transcript: Transcript, diagnosis?: Explained): Explanation | undefined {
  const { because, rule, gap, about, general = [] } = diagnosis?.explanation ?? {};
  const common = { because: rule ?? because, gap, replay: transcript.replay };
  if (transcript.isInCode) {
    // The code threw or did not return. The check knows why only if the same happened there.
    if (diagnosis?.cause === undefined || classifyTodo(error.message) !== undefined) return undefined;
    const did = error instanceof Explained ? error.explanation.did : `threw ${error.name}: ${error.message}`;
    // A driver's own complaint, such as about a malformed message, needs no other reason.
    if (error instanceof Explained && error.cause === undefined) return undefined;
    return { ...common, did, expected: diagnosis.explanation.expected };
  }

  const { observation } = transcript;
  const assertion = assertions.get(error);
  // Without an assertion, the example has stumbled over a result of the wrong shape.
  if (assertion === undefined && !(error instanceof TypeError && general.includes('expected'))) return undefined;
  const did = general.includes('did') ? diagnosis!.explanation.did : transcript.did();
  if (did === undefined) return undefined;
  const expected = general.includes('expected') ? diagnosis!.explanation.expected : expectedBy(assertion!, observation);
  // Vitest's own message and diff say more than half an explanation.
  if (expected === undefined && diagnosis === undefined) return undefined;
  // A check's case may be too large for a picture, where the example is not.
  const pattern = about === NO_EVENT && !general.includes('did') ? undefined : about;
  return { ...common, did, expected: expected ?? error.message, about: observation?.isSummary ? NO_EVENT : pattern };
}

/** Undefined if the assertion is about a value that the example has derived, and has no label. */
function expectedBy(assertion: FailedAssertion, observation: Observation | undefined): string | undefined {
  const { matcher, isNegated, actual, expected, label } = assertion;
  if (label !== undefined) return label;
  if (matcher.startsWith('toContain')) {
    return isNegated ? `no ${valueText(expected)} among them` : `that to include ${valueText(expected)}`;
  }
  if (observation === undefined || !Object.is(observation.result, actual) || isNegated) return undefined;
  const { noun, expected: describe = valueText } = observation;
  if (matcher === 'toHaveLength') return countText(expected as number, noun ?? 'element');
  if (!EQUALITY.includes(matcher)) return undefined;
  if (noun === undefined || !Array.isArray(expected)) return describe(expected);
  return inOrder(expected.map((sent) => sentText(sent, noun))) || countText(0, noun);
}

function countText(count: number, noun: string): string {
  if (count < 2) return `${count === 0 ? 'no' : 'one'} ${noun}`;
  return `${count} ${noun}${noun.endsWith('sh') ? 'es' : 's'}`;
}

/** `toMatchObject` may leave out the receiver, the message or its type. */
function sentText({ to, message }: { readonly to?: unknown; readonly message?: object }, noun: string): string {
  const text = message === undefined ? `one ${noun}` : messageText({ type: noun, ...message });
  return to === undefined ? text : `${text} to node ${valueText(to)}`;
}
