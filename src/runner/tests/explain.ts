import { brief } from '../../platform/text/brief.ts';
import type { Frame } from '../../course/source/stack-location.ts';
import type { Ending } from './guarded-worker.ts';
import type { EarlyFailure } from './heartbeat.ts';
import type { FailureDetails, TestOutcome } from './outcome.ts';
import { printable } from '../../platform/text/printable.ts';
import { classifyMissingName, classifyTodo } from '../../host/failure/failure.ts';
import { describeError, describeTestFailure } from '../../host/failure/describe.ts';

/** A failure that is told before its run is over. */
export function early({ test, name, message, details }: EarlyFailure): TestOutcome {
  return { title: test, further: false, passed: false, ...details, ...classify({ name, message }, details) };
}

export interface VitestError {
  readonly name?: string;
  readonly message?: string;
  readonly stack?: string;
  /** The stack as Vitest reads it: it does so for the error itself, not for its causes. */
  readonly stacks?: readonly Frame[];
  readonly cause?: VitestError;
}

export function* causes(error: VitestError): Generator<VitestError> {
  if (error.cause) yield* causes(error.cause);
  yield error;
}

/** Turns what a test threw into a message for the learner and a failure for the code that handles it. */
export function classify(
  error: VitestError,
  { explanation, given }: FailureDetails = {},
): { readonly message: string } & Pick<TestOutcome, 'failure' | 'missing' | 'explanation' | 'given'> {
  const message = explain(error);
  const missing = classifyMissingName(message);
  return { message, failure: classifyTodo(message), missing, ...withPrintableStrings({ explanation, given }) };
}

/** A failure quotes the learner's values, which must not control the terminal. */
function withPrintableStrings<T>(data: T): T {
  return JSON.parse(JSON.stringify(data), (_, value) => (typeof value === 'string' ? asWritten(value) : value));
}

function explain(error: VitestError): string {
  const { stacks: _ofVitest, ...thrown } = error;
  // The message of an error is its own, but a rest leaves it out.
  const { name, message } = error;
  if (typeof message !== 'string') return `the code threw ${brief(thrown)}, which is not an Error`;
  if (name === undefined) return `the code threw ${brief(message)}, which is not an Error`;
  return describeError({ name, message: asWritten(message) });
}

/** An engine quotes compiled code, in which esbuild or Vite has made each imported name a property of its module. */
const MODULE = String.raw`(?:import_\w+|__vite_ssr_import_\d+__)`;
const IMPORTED_NAME = new RegExp(String.raw`\(0 ?, ${MODULE}\.([\w$]+)\)|\b${MODULE}\.(?=[\w$])`, 'g');

function asWritten(text: string): string {
  return printable(text).replaceAll(IMPORTED_NAME, '$1');
}

/** Why a child did not finish, in the words of who wrote the code in `file`. */
export function ended(ending: Ending, file: string): string {
  return describeTestFailure(ending.failure, file, ending.during);
}
