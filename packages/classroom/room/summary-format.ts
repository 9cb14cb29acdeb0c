/** The format of a class's summary in `.workshop/summaries`. Times are in milliseconds. */
import * as v from 'valibot';
import { listOf, type Shape } from '../../../src/platform/schema.ts';
import { Part } from './slide-state.ts';

export const SUMMARY_VERSION = 1;

const Tally = v.object({
  /** Identifies the poll's slide. A tally that was stored without one belongs to no slide. */
  id: v.optional(v.string(), ''),
  number: v.number(),
  text: v.string(),
  answers: listOf(v.string()),
  right: v.optional(v.number()),
  /** By answer: devices and raised hands together. */
  votes: listOf(v.number()),
  isOpen: v.optional(v.boolean(), false),
  /** No later vote may change it. */
  isFinal: v.optional(v.boolean()),
});
export type Tally = Shape<typeof Tally>;

const SummaryData = v.object({
  startedAt: v.number(),
  updatedAt: v.number(),
  /** The instructor quit the room, as opposed to a crash. */
  hasEnded: v.optional(v.boolean()),
  joined: v.number(),
  tallies: v.array(Tally),
  /** Each step, with the number of learners who solved it. */
  solved: listOf(v.tuple([v.number(), v.number()])),
  /** Each decision's title, with the number of learners who made it. */
  decided: v.optional(listOf(v.tuple([v.string(), v.number()]))),
  timetable: listOf(Part),
  /** Each part, with the time that it took. */
  taken: listOf(v.tuple([v.string(), v.number()])),
  /** The part on the projector, and when the deck last said so. */
  shown: v.optional(v.object({ part: v.string(), at: v.number() })),
});
export type SummaryData = v.InferOutput<typeof SummaryData>;

export const SavedSummary = v.object({ ...SummaryData.entries, version: v.literal(SUMMARY_VERSION), room: v.number() });
