/** The formats of the items that hold a learner's work. `migrate-storage.ts` converts those of earlier releases. */
import * as v from 'valibot';
import { StepRecord } from '../../src/course/content/submission-record.ts';
import { listOf, type Shape } from '../../src/platform/schema.ts';

export const Work = v.object({ source: v.string(), ...StepRecord.entries, caughtUp: v.optional(v.boolean(), false) });
export type Work = Shape<typeof Work>;

/** Keyed by the step file's path. */
export const Snapshot = v.record(v.string(), Work);
export type Snapshot = Shape<typeof Snapshot>;

/** The latest comes first. */
export const Backups = listOf(
  v.object({
    reason: v.string(),
    time: v.number(),
    steps: Snapshot,
    others: v.optional(Snapshot),
    /** These steps were offered by a saved page, and never replaced the browser's. */
    isDeclined: v.optional(v.boolean()),
  }),
);
export type Backups = Shape<typeof Backups>;

/** What a page that was saved for home carries. */
export const SavedWork = v.object({ time: v.number(), items: v.record(v.string(), v.unknown()), others: Snapshot });
export type SavedWork = Shape<typeof SavedWork>;
