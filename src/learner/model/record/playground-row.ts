/** One row of the playground's results. */
import * as v from 'valibot';
import { Finite, type Shape } from '../../../platform/schema.ts';

/** The faults are the worst that applied while some node still lacked the news. */
export const Row = v.object({
  fanout: Finite,
  loss: Finite,
  hasRepair: v.fallback(v.boolean(), false),
  wasCut: v.fallback(v.boolean(), false),
  crashed: Finite,
  /** How many writes it had. With none, it continues a spread that had stopped. */
  writes: Finite,
  /** Until the last node was reached. */
  rounds: Finite,
  /** Those that spread the news, with their replies, and those of repair. */
  messages: Finite,
  missed: Finite,
  /** The nodes that got the news from repair, and not from a rumor. */
  repaired: Finite,
  isOpening: v.optional(v.boolean()),
  /** Identifies the code that ran, where a learner can change it. */
  code: v.optional(v.string()),
  /** The step of that code. */
  step: v.optional(Finite),
  /** The page was closed before the spread had ended. */
  isUnfinished: v.optional(v.boolean()),
});
/** A row gets its ID when it is stored. */
export type Row = Shape<typeof Row> & { readonly id?: string };
