/** Checks in every call that the code under test leaves its inputs unchanged. */
import type { NodeId } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { explained } from './ensure.ts';
import { noteCall } from './test-input.ts';

/** While this is set, a change is remembered instead of failing the test in which it happened. */
let deferred: { first?: Error } | undefined;

let reports = 0;

/** Returns a function that says whether what has run since has a result that earlier tests can change. */
export function watchInputChanges(): () => boolean {
  const before = reports;
  return () => reports > before || deferred?.first !== undefined;
}

/** For a step with a test about mutation, which calls `reportInputChanges`. One mistake then fails only that test. */
export function deferInputChanges(): void {
  deferred = {};
}

/** Fails if any call so far has changed its input. Otherwise, later changes fail at once. */
export function reportInputChanges(): void {
  reports++;
  if (deferred?.first !== undefined) throw deferred.first;
  deferred = undefined;
}

/** For an example, whose check reports the same change with its own values. */
export function ignoringInputChanges<T>(body: () => T): T {
  const before = deferred;
  deferred = {};
  try {
    return body();
  } finally {
    deferred = before;
  }
}

export function guardInput<T>(name: string, input: object, call: () => T, before = JSON.stringify(input)): T {
  noteCall();
  const result = call();
  if (deferred?.first === undefined && JSON.stringify(input) !== before) noteChange(name, JSON.parse(before), input);
  return result;
}

/** The same for a node's member list, which is too long to serialize twice for every event. */
export function guardMembers<T>(members: readonly NodeId[], call: () => T): T {
  noteCall();
  const before = members.slice();
  const result = call();
  const isSame = members.length === before.length && before.every((id, index) => id === members[index]);
  if (deferred?.first === undefined && !isSame) noteChange('setup.members', before, members);
  return result;
}

function noteChange(name: string, before: unknown, after: object): void {
  const explanation = {
    did: `changed ${name} from ${brief(before, 100)} to ${brief(after, 100)}`,
    expected: 'no change: make a copy if you need to modify it',
    because: 'other code still uses it. Note that sort, reverse and splice change an array in place',
  };
  if (deferred === undefined) throw explained(explanation);
  deferred.first = explained(explanation);
}
