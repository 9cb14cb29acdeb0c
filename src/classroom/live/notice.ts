import type { NodeId, Update } from '../../gossip/types.ts';
import { parseFields } from './badge.ts';

/** A question or network fault. It is gossiped like any other update, for members that do not know bulletins. */
export interface Notice {
  readonly question?: Question;
  readonly fault?: NetworkFault;
}

export interface Question {
  readonly number: number;
  readonly text: string;
  readonly answers: readonly [a: string, b: string, c: string];
}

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
export type NetworkFault = { readonly cut: NodeId } | { readonly loss: number };

export function separates(fault: NetworkFault | undefined, one: NodeId, other: NodeId): boolean {
  return fault !== undefined && 'cut' in fault && one < fault.cut !== other < fault.cut;
}

/** Gives the notice time to reach every member before the fault starts. */
export const FAULT_DELAY_MS = 5_000;
export const FAULT_DURATION_MS = 30_000;
export const FAULT_END_MS = FAULT_DELAY_MS + FAULT_DURATION_MS;

export const MAX_RUMOR_LENGTH = 60;
export const RUMOR_KEY = 'rumor';
export const LUNCH_KEY = 'lunch';
export const NOTICE_KEY = 'notice';

/** A notice is empty for us if its projector also sends bulletins, which are more timely. */
export function parseNotice({ value }: Update): Notice {
  const { question, fault, hasBulletins } = parseFields(value);
  if (hasBulletins === true) return {};
  return { ...(isQuestion(question) ? { question } : {}), ...(isFault(fault) ? { fault } : {}) };
}

export function isQuestion(value: unknown): value is Question {
  const { number, text, answers } = Object(value) as Partial<Record<keyof Question, unknown>>;
  const isString = (each: unknown): boolean => typeof each === 'string';
  return (
    Number.isSafeInteger(number) &&
    isString(text) &&
    Array.isArray(answers) &&
    answers.length === 3 &&
    answers.every(isString)
  );
}

export function isFault(value: unknown): value is NetworkFault {
  const { cut, loss } = Object(value) as { readonly cut?: unknown; readonly loss?: unknown };
  return Number.isSafeInteger(cut) || (typeof loss === 'number' && loss > 0 && loss < 1);
}
