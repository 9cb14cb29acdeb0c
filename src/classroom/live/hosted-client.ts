/**
 * Takes part in the room through a node on the instructor's machine. Phones, the browser edition and laptops without
 * the solutions use this. Every request carries the whole badge, so a restarted room needs no special handling.
 */
import type { StepStatus } from '../../course/content/step-status.ts';
import type { Badge } from './badge.ts';
import type { News } from './notice.ts';
import type { PeerCounts } from './member-messages.ts';

export const SEAT_PATH = '/phone/talk';
const POLL_INTERVAL_MS = 1_000;
const TIMEOUT_MS = 4_000;

export interface SeatRequest {
  /** 24 random hexadecimal digits that identify the learner. */
  readonly seat: string;
  readonly badge: Badge;
  readonly isPhone?: boolean;
  /** Puts the learner on the progress board. */
  readonly progress?: { readonly status?: StepStatus };
}

export interface SeatView extends PeerCounts, News {
  /** Whether the room serves the browser edition. Only a page without a name is told. */
  readonly hasEdition?: boolean;
  /** The instructor has cleared the help request, so the learner's page should withdraw it. */
  readonly isHelpCleared?: boolean;
  /** The latest rumor, and the name of the peer that sent it, for pages that do not show `headline`. */
  readonly rumor?: { readonly version: number; readonly from?: string };
}

export type SeatAnswer = SeatView | 'refused' | 'unreachable';

/** Polls `url` until the returned function is called. */
export function pollSeat(url: string, request: () => SeatRequest, onAnswer: (answer: SeatAnswer) => void): () => void {
  let isStopped = false;
  async function poll(): Promise<void> {
    if (isStopped) return;
    const answer = await ask(url, request());
    if (isStopped) return;
    setTimeout(() => void poll(), POLL_INTERVAL_MS);
    onAnswer(answer);
  }
  void poll();
  return () => {
    isStopped = true;
  };
}

async function ask(url: string, request: SeatRequest): Promise<SeatAnswer> {
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const response = await fetch(url, { method: 'POST', body: JSON.stringify(request), signal });
    if (response.status === 403) return 'refused';
    return (await response.json()) as SeatView;
  } catch {
    return 'unreachable';
  }
}

export function randomSeat(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(12));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
