import type { NodeId, Update } from '../../gossip/types.ts';
import { fieldsIn } from './badge.ts';

/** What the wall tells all members: an act that concerns them. It travels as an update, like everything else. */
export interface Notice {
  readonly question?: Question;
  readonly fault?: Fault;
}

export interface Question {
  readonly number: number;
  readonly text: string;
  readonly answers: readonly [a: string, b: string, c: string];
}

/** What becomes of the network: those with ids below `cut` do not reach the others, or datagrams are lost. */
export type Fault = { readonly cut: NodeId } | { readonly loss: number };

/** Does this keep two members apart? */
export function parts(fault: Fault | undefined, one: NodeId, other: NodeId): boolean {
  return fault !== undefined && 'cut' in fault && one < fault.cut !== other < fault.cut;
}

/** First everybody has to hear of it; in milliseconds. */
export const FAULT_BEGINS = 5_000;
export const FAULT_LASTS = 30_000;

/** What spreads when the wall starts a rumor. */
export const RUMOR = 'rumor';
export const NOTICE = 'notice';

export function noticeIn({ value }: Update): Notice {
  const { question, fault } = fieldsIn(value);
  return { ...(isQuestion(question) ? { question } : {}), ...(isFault(fault) ? { fault } : {}) };
}

function isQuestion(value: unknown): value is Question {
  const { number, text, answers } = Object(value) as Partial<Record<keyof Question, unknown>>;
  const isText = (each: unknown): boolean => typeof each === 'string';
  return (
    Number.isSafeInteger(number) &&
    isText(text) &&
    Array.isArray(answers) &&
    answers.length === 3 &&
    answers.every(isText)
  );
}

function isFault(value: unknown): value is Fault {
  const { cut, loss } = Object(value) as { readonly cut?: unknown; readonly loss?: unknown };
  return Number.isSafeInteger(cut) || (typeof loss === 'number' && loss > 0 && loss < 1);
}
