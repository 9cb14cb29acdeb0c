/** The wording of each {@link Failure}, for each place where step code runs. */
import { type ProcessFailure, type SandboxFailure, type Failure, isBareTodo } from './failure.ts';
import { capitalized } from '../../platform/text/sentence.ts';

const SELF_EXPLAINING = ['', 'Explained', 'NodeFault', 'ScenarioError'];
const STALLED = 'a process of the workshop stopped responding. Your code is not the cause, so try again';

/** An error's message, prefixed with its name unless the message was written for learners. */
export function describeError({ name, message }: { readonly name: string; readonly message: string }): string {
  return SELF_EXPLAINING.includes(name) || isBareTodo(message) ? message : `${name}: ${message}`;
}

export type MemberFailure = Failure & { readonly kind: 'blocked' | 'out-of-memory' | 'exited' };

export function describeMemberFailure(failure: MemberFailure): string {
  switch (failure.kind) {
    case 'blocked':
      return 'it is stuck in an infinite loop';
    case 'out-of-memory':
      return 'it ran out of memory, probably in an infinite loop; run node rumor step 8 to find it';
    case 'exited':
      return `its process exited (${failure.exit})`;
  }
}

/** Follows the number of the step. */
export function describeSandboxFailure(failure: SandboxFailure): string {
  switch (failure.kind) {
    case 'merge-conflict':
      return 'has git conflict markers';
    case 'missing-import':
      return 'imports a file that was not submitted';
    case 'unsupported-feature':
      return 'uses a feature that the grader does not support';
  }
}

/** `test` is the test that was running, or undefined if `file` was still loading. */
export function describeTestFailure(failure: ProcessFailure, file: string, test: string | undefined): string {
  const unfinished =
    test === undefined ? `${file}, or a file it imports, did not finish loading` : `the test "${test}" did not finish`;
  const where = test === undefined ? `while ${file} was loading` : `in the test "${test}"`;
  switch (failure.kind) {
    case 'idle':
      return (
        `${unfinished} and was stopped.\nThe code is idle, not looping. ` +
        'It may be waiting for a promise that never resolves, a timer or keyboard input.'
      );
    case 'stalled':
      return `${capitalized(STALLED)}.`;
    case 'timeout':
      return (
        `${unfinished} within ${failure.limit} of CPU time and was stopped.\n` +
        `${capitalized(timeoutCause(failure.printed))}: check the exit condition of each while and for loop.`
      );
    case 'out-of-memory':
      return `The code stopped ${where} (${failure.exit}): it probably ran out of memory.`;
    case 'exited':
      return `The code stopped ${where} (${failure.exit}): something in it terminated the process.`;
  }
}

export interface JobContext {
  readonly file: string;
  /** Undefined while `file` is loading. */
  readonly round: number | undefined;
  readonly heapMegabytes: number;
}

export function describeJobFailure(failure: ProcessFailure, { file, round, heapMegabytes }: JobContext): string {
  const subject = round === undefined ? `while ${file} was loading the code` : `in round ${round} the code`;
  switch (failure.kind) {
    case 'idle':
      return `${subject} was stopped: it was waiting for something that never happened`;
    case 'stalled':
      return STALLED;
    case 'timeout':
      return `${subject} ${describeLimit(failure)} and was stopped: ${timeoutCause(failure.printed)}`;
    case 'out-of-memory':
      return `${subject} probably ran out of memory (the limit is ${heapMegabytes} MB, or less on a small machine)`;
    case 'exited':
      return `${subject} terminated the process (${failure.exit})`;
  }
}

/** The resource limit that the code exceeded, or undefined if it failed for another reason. */
export function describeLimit(failure: Failure): string | undefined {
  switch (failure.kind) {
    case 'timeout':
      return `did not return within ${failure.limit} of CPU time`;
    case 'out-of-memory':
      return 'ran out of memory';
    case 'too-many-messages':
      return `more than ${failure.limit} messages were sent`;
    case 'too-many-effects':
      return `${failure.count} effects at once; expected fewer than ${failure.limit}`;
    default:
      return undefined;
  }
}

/** Printing this many bytes takes long enough to cause a timeout. */
const SLOW_OUTPUT_BYTES = 500_000;

/** Advice for code that timed out after printing `printed` bytes, if the printing may be the cause. */
export function describeSlowOutput(printed: number): string | undefined {
  if (printed < SLOW_OUTPUT_BYTES) return undefined;
  const megabytes = (printed / 1e6).toFixed(1);
  return `it printed ${megabytes} MB, which is slow: remove console.log calls, including those in earlier steps`;
}

/** The likely cause of a timeout. */
export function timeoutCause(printed: number): string {
  const printing = describeSlowOutput(printed);
  if (printing === undefined) return 'this is probably an infinite loop';
  return `${printing}. If that does not help, look for an infinite loop`;
}
