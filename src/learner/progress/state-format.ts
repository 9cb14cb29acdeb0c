/** The format of `.workshop/state.json`, which has what belongs to this folder. Losing it loses no work. */
import * as v from 'valibot';
import { ALL_STEPS, COURSE_STEPS, FIRST_STEP, isInCourse, REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import { ifValid, Integer, validEntries, type Shape } from '../../platform/schema.ts';
import { Tested } from '../model/standing.ts';

/** Version 1 also had the answers and results that `earlier-formats.ts` moves to the learner's activity. */
export const STATE_VERSION = 2;
const MAX_STEP_NUMBER = 99;

const StepNumber = v.picklist(COURSE_STEPS.map(({ number }) => number));
const StepKey = v.picklist(ALL_STEPS.map(({ number }) => String(number)));

/** A learner whose step has been left out goes on with the next number, or else is at the course's end. */
const CurrentStep = v.pipe(
  Integer,
  v.minValue(1),
  v.maxValue(MAX_STEP_NUMBER),
  v.transform((stored) => {
    if (isInCourse(stored)) return stored;
    return (REQUIRED_STEPS.find(({ number }) => number > stored) ?? REQUIRED_STEPS.at(-1)!).number;
  }),
);

export const Progress = v.object({
  /** The step that the learner is at. */
  current: CurrentStep,
  /** Each step's last test result. A step without one is tested again. */
  tested: validEntries(Tested, StepKey),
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
  v.object({ version: v.picklist([1, STATE_VERSION]), ...Progress.entries }),
  v.transform(({ version: _version, ...progress }) => progress),
);

export const AT_THE_START: Progress = v.parse(Progress, { current: FIRST_STEP.number });
