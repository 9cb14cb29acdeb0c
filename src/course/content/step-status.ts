/** Everything that classroom mode shares about a learner's current step. It never contains code. */
import * as v from 'valibot';
import { Count, ifValid, type Shape } from '../../platform/schema.ts';

/** A longer interval between two edits is a pause, such as a lecture or a break. */
export const PAUSE_MS = 5 * 60_000;
const MAX_TEXT_LENGTH = 160;

const ShortText = v.pipe(
  v.string(),
  v.transform((text) => text.slice(0, MAX_TEXT_LENGTH)),
);

export const StepStatus = v.object({
  step: Count,
  /** `writing`: nothing fails yet, but gaps are open. `broken`: the tests cannot run. */
  state: v.picklist(['writing', 'failing', 'broken', 'done', 'caught-up']),
  /** The function being worked on. */
  gap: ifValid(ShortText),
  passed: Count,
  total: Count,
  /** The title of the first failing test. */
  failure: ifValid(ShortText),
  /** Time since the learner last reached a new step, gap or number of passing tests. */
  idleSeconds: Count,
  /** What distinguishes a learner who is trying from one who is listening. */
  effort: v.object({
    hasBegun: v.boolean(),
    /** Time since the last edit, in any step. Absent before the first. */
    sinceEditSeconds: ifValid(Count),
    /** How long the code has been failing without progress. */
    failingSeconds: Count,
    /** The part of that time that lies between two edits, without pauses. */
    tryingSeconds: Count,
  }),
});
export type StepStatus = Shape<typeof StepStatus>;

export function isFinished({ state }: StepStatus): boolean {
  return state === 'done' || state === 'caught-up';
}
