/** What belongs to the input that a failing test reports: the lines it printed, and the events of its nodes. */
import type { NodeHistory } from '../../recording/events/history.ts';
import { plural } from '../../platform/text/line.ts';
import { printable } from '../../platform/text/printable.ts';
import { firstFailure, type StepOutcome, type TestOutcome } from './outcome.ts';

/** The `play` command that shows a failure, if it happened in a simulation. */
export function replayOfFailure({ explanation, input }: TestOutcome): string | undefined {
  return explanation?.replay ?? input?.replay;
}

export function hasEvents(test: TestOutcome): boolean {
  return test.failure?.kind !== 'todo' && (test.input?.inspect ?? replayOfFailure(test)) !== undefined;
}

/** The events in the result of a run with `INSPECT_VARIABLE`. There are none if the test no longer fails that way. */
export function historiesIn({ tests }: StepOutcome): readonly NodeHistory[] {
  return tests.find(({ input }) => input?.histories !== undefined)?.input!.histories ?? [];
}

/** The output to show with a result, which for a failure is about the last `most` lines of its input. */
export function printedFor(outcome: StepOutcome, most = Infinity): string {
  const failure = firstFailure(outcome);
  if (failure?.input === undefined || outcome.printed.trim() === '') return outcome.printed;
  const { printed, printedCount } = failure.input;
  if (printedCount === 0) return '(nothing for this input; only for others)';
  // Such a test may compare many runs, and its last lines need not come from the one that it reports.
  if (replayOfFailure(failure) !== undefined) return "(in a simulation; the replay shows each line's node and round)";
  let first = Math.max(0, printed.length - most);
  // An object is printed on several lines, and makes no sense without its first ones.
  while (first > 0 && /^[\s}\]]/.test(printed[first]!)) first--;
  const shown = printed.slice(first);
  if (printedCount > shown.length) shown[0] = `(${plural(printedCount - shown.length, 'earlier line')}) ${shown[0]}`;
  return printable(shown.join('\n'));
}
