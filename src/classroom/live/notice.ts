import type { NodeId, Update } from '../../gossip/types.ts';
import { parseFields } from './badge.ts';

/** The projector node's announcement of a question or network fault. It is gossiped like any other update. */
export interface Notice {
  readonly question?: Question;
  readonly fault?: NetworkFault;
}

export interface Question {
  readonly number: number;
  readonly text: string;
  readonly answers: readonly [a: string, b: string, c: string];
}

/** Either a partition between the IDs below `cut` and the rest, or a packet loss rate. */
export type NetworkFault = { readonly cut: NodeId } | { readonly loss: number };

export function separates(fault: NetworkFault | undefined, one: NodeId, other: NodeId): boolean {
  return fault !== undefined && 'cut' in fault && one < fault.cut !== other < fault.cut;
}

/** Gives the notice time to reach every member before the fault starts. */
export const FAULT_DELAY_MS = 5_000;
export const FAULT_DURATION_MS = 30_000;

export const RUMOR_KEY = 'rumor';
export const NOTICE_KEY = 'notice';

export function parseNotice({ value }: Update): Notice {
  const { question, fault } = parseFields(value);
  return { ...(isQuestion(question) ? { question } : {}), ...(isFault(fault) ? { fault } : {}) };
}

function isQuestion(value: unknown): value is Question {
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

function isFault(value: unknown): value is NetworkFault {
  const { cut, loss } = Object(value) as { readonly cut?: unknown; readonly loss?: unknown };
  return Number.isSafeInteger(cut) || (typeof loss === 'number' && loss > 0 && loss < 1);
}
