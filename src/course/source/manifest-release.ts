/** The part of a student edition's manifest that says which solutions it has. A submission may come with one. */
import * as v from 'valibot';
import { listOf } from '../../platform/schema.ts';
import { EVERY_STEP, releasedUpTo, type Released } from '../content/released-steps.ts';

export const ReleaseInManifest = v.pipe(
  v.object({
    /** Every step up to this number is released. An edition without `solutions` has no others. */
    released: v.number(),
    solutions: v.optional(listOf(v.string())),
    steps: v.optional(v.record(v.string(), v.unknown())),
  }),
  v.transform(
    ({ released, solutions, steps }): Released =>
      solutions ?? releasedUpTo(released, steps === undefined ? EVERY_STEP : Object.keys(steps)),
  ),
);
