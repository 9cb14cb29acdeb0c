/** The format of `.workshop/state.json`. Losing that file loses no work. */
import * as v from 'valibot';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { ifValid, Integer, listOf, validEntries, type Shape } from '../../platform/schema.ts';
import { Tested } from '../model/standing.ts';
import { DecisionRecord } from '../model/decision.ts';

export const STATE_VERSION = 1;

const StepNumber = v.picklist(ALL_STEPS.map(({ number }) => number));
const StepKey = v.picklist(ALL_STEPS.map(({ number }) => String(number)));

export const Progress = v.object({
  /** The step that the learner is at. */
  current: StepNumber,
  /** Each step's last test result. A step without one is tested again. */
  tested: validEntries(Tested, StepKey),
  /** How many hints were shown, by step. */
  hints: validEntries(Integer, StepKey),
  /** The gap that those hints were about, by step. */
  hintGaps: validEntries(v.string(), StepKey),
  /** The letter of the learner's prediction, or the sentence that they typed, by step. */
  guesses: validEntries(v.string(), StepKey),
  /** The titles of the finished experiments, by step. */
  experiments: validEntries(listOf(v.string()), StepKey),
  /** The runs of each decision, by its title. */
  decisions: validEntries(DecisionRecord),
  /** The paragraphs of the latest estimate for a cluster. */
  sizing: ifValid(listOf(v.string())),
  /** The step that has passed, but whose takeaway has not been shown yet. */
  dueTakeaway: ifValid(StepNumber),
  /** Open the next file in the editor when the terminal belongs to one. */
  openEditor: v.fallback(v.boolean(), true),
  /** The command that opens it, if the learner has chosen one. */
  editor: ifValid(v.string()),
  /** An editor command that was not found. The learner is told only once. */
  missingEditor: ifValid(v.string()),
});
export type Progress = Shape<typeof Progress>;

export const State = v.pipe(
  v.object({ version: v.literal(STATE_VERSION), ...Progress.entries }),
  v.transform(({ version: _version, ...progress }) => progress),
);

export const AT_THE_START: Progress = v.parse(Progress, { current: 1 });
