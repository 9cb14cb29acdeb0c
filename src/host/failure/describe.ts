/** The wording of each {@link Failure}, for each place where step code runs. */
import { whyEndless } from '../watchdog/cpu-limit.ts';
import { type ProcessFailure, type SandboxFailure, type Failure, isBareTodo } from './failure.ts';

const SELF_EXPLAINING = ['', 'Explained', 'NodeFault', 'ScenarioError'];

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
    case 'needs-newer-node':
      return `needs a newer Node: grade again with Node ${failure.version} or later`;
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
    case 'timeout':
      return (
        `${unfinished} within ${failure.limit} of CPU time and was stopped.\n` +
        `${capitalize(whyEndless(failure.printed))}: check the exit condition of each while and for loop.`
      );
    case 'out-of-memory':
      return `The code stopped ${where} (${failure.exit}): it probably ran out of memory.`;
    case 'exited':
      return `The code stopped ${where} (${failure.exit}): something in it terminated the process.`;
  }
}

function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
