/** What the deck tells the room. Each message repeats the whole state, so a lost or repeated one is harmless. */
import * as v from 'valibot';
import { Count, ifValid, listOf, type Shape } from '../../../src/platform/schema.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { Question } from './notice.ts';

/** A longer question would not fit in a bulletin, so its slide keeps to raised hands. */
const MAX_QUESTION_BYTES = 1_000;

export const Act = v.picklist(Object.keys(ACTS) as ActName[]);

const Asked = v.pipe(
  v.omit(Question, ['number']),
  v.check((asked) => new TextEncoder().encode(JSON.stringify({ ...asked, number: 0 })).length <= MAX_QUESTION_BYTES),
);
export type Asked = Shape<typeof Asked>;

/** A row of the timetable. */
export const Part = v.object({
  /** Unique within the timetable. */
  name: v.string(),
  /** What the timetable calls it, if that is not its name. */
  title: v.optional(v.string()),
  minutes: Count,
});
export type Part = Shape<typeof Part>;

/** What the class should be doing. */
const Cue = v.object({
  /** Identifies the slide that asks the question. */
  id: ifValid(v.string()),
  question: ifValid(Asked),
  isClosed: ifValid(v.boolean()),
  /** The raised hands for each answer. */
  hands: ifValid(listOf(Count)),
  /** The correct answer, once the slide marks it. */
  right: ifValid(v.pipe(Count, v.maxValue(2))),
  /** The demonstration that the question belongs to. */
  act: ifValid(Act),
  /** Present once the demonstration has started: the frame of its replay, or 0 for the class as it is. */
  position: ifValid(Count),
  /** Sent only until the room has answered, so that a restarted room starts nothing by itself. */
  request: ifValid(v.picklist(['start', 'conclude', 'reset'])),
});
export type Cue = Shape<typeof Cue>;

export const SlideState = v.object({
  ...Cue.entries,
  /** The class that this state belongs to. */
  classId: Count,
  /** When the instructor last used this window. If several have the deck open, the latest leads. */
  changedAt: Count,
  isHidden: ifValid(v.boolean()),
  /** The name of the slide's part in the timetable. */
  part: ifValid(v.string()),
  timetable: ifValid(listOf(Part)),
});
export type SlideState = Shape<typeof SlideState>;

export function canAsk(question: unknown): question is Asked {
  return v.is(Asked, question);
}
