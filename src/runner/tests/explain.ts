import { resolve } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { brief } from '../../platform/text/brief.ts';
import type { Ending } from './guarded-worker.ts';
import type { EarlyFailure } from './heartbeat.ts';
import type { TestOutcome, Trouble } from './outcome.ts';
import { printable } from '../../terminal/printable.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';
import { classifyTodo } from '../../host/failure/failure.ts';
import { describeError, describeTestFailure } from '../../host/failure/describe.ts';

/** A failure that is told before its run is over. */
export function early({ test, name, message, exercises, input }: EarlyFailure): TestOutcome {
  return { title: test, further: false, passed: false, ...classify({ name, message, exercises, input }) };
}

export interface VitestError {
  readonly name?: string;
  readonly message?: string;
  readonly stack?: string;
  /** The stack as Vitest reads it: it does so for the error itself, not for its causes. */
  readonly stacks?: readonly { readonly file: string; readonly line: number }[];
  readonly cause?: VitestError;
  readonly exercises?: readonly string[];
  readonly input?: TestOutcome['input'];
}

export function* causes(error: VitestError): Generator<VitestError> {
  if (error.cause !== undefined) yield* causes(error.cause);
  yield error;
}

/** Turns what a test threw into a message for the learner and a failure for the code that handles it. */
export function classify(error: VitestError): { readonly message: string } & Pick<TestOutcome, 'failure' | 'exercises' | 'input'> {
  const message = explain(error);
  return { message, failure: classifyTodo(message), exercises: error.exercises, input: error.input };
}

function explain(error: VitestError): string {
  const { stacks: _ofVitest, ...thrown } = error;
  // The message of an error is its own, but a rest leaves it out.
  const { name, message } = error;
  if (typeof message !== 'string') return `the code threw ${brief(thrown)}, which is not an Error`;
  if (name === undefined) return `the code threw ${brief(message)}, which is not an Error`;
  return describeError({ name, message: printable(message) });
}

/** `[PARSE_ERROR] Unexpected token`, and below it a box with the file, the line and a drawing of it. */
const PARSE_ERROR = /\[PARSE_ERROR\] (.+)\n.*?\[ (.+?):(\d+):(\d+) \]/;

/** Code that does not parse. */
export function doesNotParse({ message = '' }: VitestError, root: string): Trouble | undefined {
  const [, what, file, line, column] = PARSE_ERROR.exec(printable(message)) ?? [];
  if (what === undefined) return undefined;
  const place = { file: file!.replaceAll('\\', '/'), line: Number(line) };
  if (what.includes('diff marker')) return { message: `${place.file} ${CONFLICT}.`, place, diagnosis: { kind: 'merge-conflict', ...place } };
  const text = readIfThere(resolve(root, place.file))?.split(/\r?\n/)[place.line - 1];
  return { message: `Syntax error: ${what}`, place, excerpt: text === undefined ? undefined : { text, column: Number(column) - 1 } };
}

/** Why a child did not finish, in the words of who wrote the code in `file`. */
export function ended(ending: Ending, file: string): string {
  return describeTestFailure(ending.failure, file, ending.during);
}
