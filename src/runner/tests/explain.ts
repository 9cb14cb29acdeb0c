import { CONFLICT } from '../../course/source/unreadable.ts';
import { brief } from '../../platform/text/brief.ts';
import { whyEndless } from '../../host/watchdog/cpu-limit.ts';
import { isOutOfMemory } from '../../platform/process/out-of-memory.ts';
import type { Ending } from './guarded-worker.ts';
import type { EarlyFailure } from './heartbeat.ts';
import type { TestOutcome, Trouble } from './outcome.ts';
import { printable } from '../../terminal/printable.ts';

/** A failure that is told before its run is over. */
export function early({ test, name, message }: EarlyFailure): TestOutcome {
  return { title: test, further: false, passed: false, message: explain({ name, message }) };
}

export interface VitestError {
  readonly name?: string;
  readonly message?: string;
  readonly stack?: string;
  /** The stack as Vitest reads it: it does so for the error itself, not for its causes. */
  readonly stacks?: readonly { readonly file: string; readonly line: number }[];
  readonly cause?: VitestError;
}

export function* causes(error: VitestError): Generator<VitestError> {
  if (error.cause !== undefined) yield* causes(error.cause);
  yield error;
}

const SELF_EXPLAINING = ['Explained', 'NodeFault', 'ScenarioError'];

export function explain(error: VitestError): string {
  const { stacks: _ofVitest, ...thrown } = error;
  // The message of an error is its own, but a rest leaves it out.
  const { name, message } = error;
  if (typeof message !== 'string') return `the code threw ${brief(thrown)}, which is not an Error`;
  if (name === undefined) return `the code threw ${brief(message)}, which is not an Error`;
  const text = printable(message);
  if (SELF_EXPLAINING.includes(name) || text.startsWith('TODO ')) return text;
  return `${name}: ${text}`;
}

/** `[PARSE_ERROR] Unexpected token`, and below it a box with the file, the line and a drawing of it. */
const PARSE_ERROR = /\[PARSE_ERROR\] (.+)\n.*?\[ (.+?):(\d+):\d+ \]/;

/** Code that does not parse. */
export function doesNotParse({ message = '' }: VitestError): Trouble | undefined {
  const [, what, file, line] = PARSE_ERROR.exec(printable(message)) ?? [];
  if (what === undefined) return undefined;
  const place = { file: file!.replaceAll('\\', '/'), line: Number(line) };
  if (what.includes('diff marker')) return { message: `${place.file} ${CONFLICT}.`, place };
  return { message: `Syntax error: ${what}`, place };
}

/** Why a child did not finish, in the words of who wrote the code in `file`. */
export function ended(ending: Ending, file: string): string {
  return ending.kind === 'died' ? died(ending, file) : stopped(ending, file);
}

function stopped({ kind, during, detail, printed = 0 }: Ending, file: string): string {
  const where = during === undefined ? `${file}, or a file it imports, did not finish loading` : `the test "${during}" did not finish`;
  if (kind === 'waits') {
    return `${where} and was stopped.\nThe code is idle, not looping. It may be waiting for a promise that never resolves, a timer or keyboard input.`;
  }
  return `${where} within ${detail} of CPU time and was stopped.\n${sentence(whyEndless(printed))}: check the exit condition of each while and for loop.`;
}

function died({ during, detail }: Ending, file: string): string {
  const where = during === undefined ? `while ${file} was loading` : `in the test "${during}"`;
  const why = isOutOfMemory(detail) ? 'it probably ran out of memory' : 'something in it terminated the process';
  return `The code stopped ${where} (${detail}): ${why}.`;
}

function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
