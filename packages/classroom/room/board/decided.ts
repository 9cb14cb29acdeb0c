import * as v from 'valibot';
import { ifValid, listOf } from '../../../../src/platform/schema.ts';

const MAX_DECISIONS = 100;
const MAX_ID_LENGTH = 200;

/** The IDs of the decisions that a learner has made, in a progress report from either edition. */
export const Decided = ifValid(listOf(v.pipe(v.string(), v.maxLength(MAX_ID_LENGTH)), MAX_DECISIONS));
