/**
 * Takes part in the room through a node on the instructor's machine. Phones, the browser edition and laptops without
 * the solutions use this. Every request carries the whole badge, so a restarted room needs no special handling.
 */
import * as v from 'valibot';
import { StepStatus } from '../../../src/course/content/step-status.ts';
import { Badge } from './badge.ts';
import { Decided } from './board/decided.ts';
import { Caller, poll } from './channel/caller.ts';
import type { News } from './notice.ts';
import type { PeerCounts } from './member-messages.ts';
import { ifValid, type Shape } from '../../../src/platform/schema.ts';

const POLL_INTERVAL_MS = 1_000;
const TIMEOUT_MS = 4_000;

export const SeatRequest = v.object({
  /** 24 random hexadecimal digits that identify the learner. */
  seat: v.pipe(v.string(), v.regex(/^([\da-f]{24})?$/)),
  badge: ifValid(Badge),
  isPhone: ifValid(v.boolean()),
  /** Puts the learner on the progress board. */
  progress: ifValid(v.object({ status: ifValid(StepStatus), decided: Decided })),
});
export type SeatRequest = Shape<typeof SeatRequest>;

/** Holds nothing about the learner, and only checks the ticket. */
export const NO_SEAT: SeatRequest = { seat: '' };

export interface SeatView extends PeerCounts, News {
  /** Whether the room serves the browser edition. Only a page without a name is told. */
  readonly hasEdition?: boolean;
  /** The instructor has cleared the help request, so the learner's page should withdraw it. */
  readonly isHelpCleared?: boolean;
}

export type SeatAnswer = SeatView | 'refused' | 'unreachable';

/** A piece of the browser edition's HTML. */
export interface EditionPart {
  /** Identifies the whole file. Absent until it is built. */
  readonly build?: string;
  readonly text: string;
  readonly isLast: boolean;
}

/** Polls the room until the returned function is called. */
export function pollSeat(
  { origin = '', ticket }: { readonly origin?: string; readonly ticket: string },
  request: () => SeatRequest,
  onAnswer: (answer: SeatAnswer) => void,
): () => void {
  const room = new Caller(origin, 'seat', ticket);
  const ask = () => room.call<SeatView>(request(), AbortSignal.timeout(TIMEOUT_MS));
  return poll(ask, POLL_INTERVAL_MS, (answer) =>
    onAnswer(typeof answer === 'object' || answer === 'refused' ? answer : 'unreachable'),
  );
}

export function randomSeat(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
