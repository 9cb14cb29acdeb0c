import * as v from 'valibot';
import type { NodeId } from '../../../src/gossip/types.ts';
import { Integer, type Shape } from '../../../src/platform/schema.ts';

export const Question = v.object({
  number: Integer,
  text: v.string(),
  answers: v.pipe(v.strictTuple([v.string(), v.string(), v.string()]), v.readonly()),
});
export type Question = Shape<typeof Question>;

/** What a learner's screen shows of a demonstration. */
export interface News {
  readonly question?: Question | undefined;
  /** What the learner's own node holds. */
  readonly headline?: string | undefined;
  readonly lines?: readonly string[] | undefined;
}

/** A vote, as a badge holds it. */
export function guessFor({ number }: Question, answer: number): string {
  return `${number}${'abc'[answer]}`;
}

/** Either a partition between the IDs below `cut` and the rest, or a packet loss rate. */
export const NetworkFault = v.union([
  v.object({ cut: Integer }),
  v.object({ loss: v.pipe(v.number(), v.gtValue(0), v.ltValue(1)) }),
]);
export type NetworkFault = Shape<typeof NetworkFault>;

export function separates(fault: NetworkFault | undefined, one: NodeId, other: NodeId): boolean {
  return fault !== undefined && 'cut' in fault && one < fault.cut !== other < fault.cut;
}

/** Gives the class time to look up before the fault starts. */
export const FAULT_DELAY_MS = 5_000;
export const FAULT_DURATION_MS = 30_000;
export const FAULT_END_MS = FAULT_DELAY_MS + FAULT_DURATION_MS;

export const MAX_RUMOR_LENGTH = 60;
export const RUMOR_KEY = 'rumor';
export const LUNCH_KEY = 'lunch';
