import { relative, resolve } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { brief } from '../../platform/text/brief.ts';
import type { Frame } from '../../course/source/stack-location.ts';
import type { Ending } from './guarded-worker.ts';
import type { EarlyFailure } from './heartbeat.ts';
import type { FailureDetails, TestOutcome, Trouble } from './outcome.ts';
import { printable } from '../../platform/text/printable.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';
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
  return JSON.parse(JSON.stringify(data), (_, value) => (typeof value === 'string' ? printable(value) : value));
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

/** The same from esbuild, which compiles the tests' helpers. Its path is absolute, and its columns start at 0. */
const ESBUILD_ERROR = /^(.+?):(\d+):(\d+): ERROR: (.+)/m;

function parseErrorIn(message: string, root: string): { what: string; file: string; line: number; column: number } | undefined {
  const vite = PARSE_ERROR.exec(message);
  if (vite !== null) return { what: vite[1]!, file: vite[2]!, line: Number(vite[3]), column: Number(vite[4]) - 1 };
  const esbuild = ESBUILD_ERROR.exec(message);
  if (esbuild === null) return undefined;
  return { what: esbuild[4]!, file: relative(root, resolve(root, esbuild[1]!)), line: Number(esbuild[2]), column: Number(esbuild[3]) };
}

/** Whether an error lacks the right line of the source. For a name that is declared twice, Vite reports the first. */
export function isInGeneratedCode({ name, message = '' }: VitestError): boolean {
  return name === 'SyntaxError' || name === 'RolldownError' || String(message).includes('already been declared');
}

/** Code that does not parse. */
export function doesNotParse({ name, message = '' }: VitestError, root: string): Trouble | undefined {
  const error = parseErrorIn(printable(message), root);
  // The rest of the bundler's message quotes generated code, which may include the reference solution.
  if (error === undefined && name === 'RolldownError') {
    const [, reason] = printable(message).split('\n');
    return { message: `Syntax error: ${reason}`, isSyntax: true };
  }
  if (error === undefined) return undefined;
  const { what, file, line, column } = error;
  const place = { file: file.replaceAll('\\', '/'), line };
  const text = readIfThere(resolve(root, place.file))?.split(/\r?\n/)[line - 1];
  if (what.includes('diff marker') || text?.startsWith('<<<<<<<') === true) {
    return { message: `${place.file} ${CONFLICT}.`, place, diagnosis: { kind: 'merge-conflict', ...place } };
  }
  return { message: `Syntax error: ${what}`, isSyntax: true, place, excerpt: text === undefined ? undefined : { text, column } };
}

/** Why a child did not finish, in the words of who wrote the code in `file`. */
export function ended(ending: Ending, file: string): string {
  return describeTestFailure(ending.failure, file, ending.during);
}
