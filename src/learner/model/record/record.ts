/** Everything that belongs to a learner. The editions differ only in where they store each part. */
import * as v from 'valibot';
import { fileOf, type Step } from '../../../course/content/step.ts';
import { StepRecord } from '../../../course/content/submission-record.ts';
import { resemblesAttempt } from '../../../course/source/resembles-attempt.ts';
import type { Shape } from '../../../platform/schema.ts';
import type { Activity } from './activity.ts';

export interface LearnerRecord {
  /** The only part in which two copies can conflict. `planTransfer` chooses between them. */
  readonly code: Code;
  /** What a replacement displaced, and what a transfer declined. Merging takes the union. */
  readonly backups: readonly Backup[];
  /** Passing versions, answers and results. See `mergeActivity`. */
  readonly activity: Activity;
}

/** One version of a file, with its origin. */
export const Work = v.object({ source: v.string(), ...StepRecord.entries, caughtUp: v.optional(v.boolean(), false) });
export type Work = Shape<typeof Work>;

/** Step files and helpers, by a path such as `steps/02-push/push.ts`. */
export const Code = v.record(v.string(), Work);
export type Code = Shape<typeof Code>;

export const Backup = v.object({
  reason: v.string(),
  time: v.number(),
  steps: Code,
  /** All helper files, if the replacement changed any. */
  others: v.optional(Code),
  /** These files were offered by a transfer, and never replaced the learner's. */
  isDeclined: v.optional(v.boolean()),
});
export type Backup = Shape<typeof Backup>;

export function pathOf(step: Step): string {
  return `steps/${fileOf(step)}`;
}

/** The latest comes first. */
export function mergeBackups(...lists: readonly (readonly Backup[])[]): Backup[] {
  const distinct = new Map(lists.flat().map((backup) => [JSON.stringify(v.parse(Backup, backup)), backup]));
  return [...distinct].sort(([textA, a], [textB, b]) => b.time - a.time || (textA < textB ? -1 : 1)).map(([, b]) => b);
}

export function isSameWork(a: Work, b: Work): boolean {
  return a.source === b.source && a.caughtUp === b.caughtUp && a.attempt === b.attempt;
}

/**
 * Editing a reference solution leaves the step caught up. That ends when the file continues the learner's own attempt,
 * which the grader recognizes too. `solutions` has every known version of the solution, the current one first.
 */
export function isStillCaughtUp(
  step: Step,
  { source, caughtUp, attempt }: Work,
  solutions: readonly string[],
): boolean {
  return caughtUp && (attempt === undefined || !resemblesAttempt(step.number, source, attempt, solutions));
}
