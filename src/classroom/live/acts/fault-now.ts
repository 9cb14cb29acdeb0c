import { FAULT_BEGINS, FAULT_LASTS } from '../notice.ts';
import type { Now } from './act.ts';

export const FAULT_ENDS = FAULT_BEGINS + FAULT_LASTS;

/** What is said before a fault of the network, during it and afterwards; `at` is in milliseconds. */
export function faultNow(at: number, [before, during, after]: readonly [string, string, string]): Now {
  if (at >= FAULT_ENDS) return { say: after };
  const [say, until] = at < FAULT_BEGINS ? [before, FAULT_BEGINS] : [during, FAULT_ENDS];
  return { say, left: Math.ceil((until - at) / 1_000) };
}
