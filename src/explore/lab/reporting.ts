import { watch, WORD } from '../../host/watchdog/watch.ts';
import type { Job, RoundProgress } from '../../runner/jobs/job.ts';
import { reportProgress } from '../../runner/jobs/serve-job.ts';

/** More than the lab shows of what the code prints. */
const MOST_PRINTED = 100_000;
const METHODS = ['log', 'info', 'debug', 'warn', 'error', 'dir', 'table', 'trace'] as const;

/** The lab calls the code millions of times. One `console.log` in it would take longer than all the rest. */
export function quietConsoleWhenFull(): void {
  for (const method of METHODS) {
    const print = console[method].bind(console) as (...values: unknown[]) => void;
    console[method] = (...values: unknown[]): void => {
      if (Atomics.load(watch(), WORD.printed) < MOST_PRINTED) print(...values);
    };
  }
}

const OFTEN_ENOUGH = 200;

export interface LabProgress extends RoundProgress {
  /** How much of the work is done, from 0 to 1. */
  readonly share: number;
}

interface Reporting {
  /** Says that the run goes on, unless that was said a moment ago: rounds are many, and short. */
  reportRound(round: number): void;
  /** One more run is over, which was this share of all the work. */
  advance(share: number): void;
}

/** How a child of the lab reports its progress. */
export function reporting(): Reporting {
  let reported = -Infinity;
  let share = 0;
  return {
    advance: (more) => void (share += more),
    reportRound: (round) => {
      const now = performance.now();
      if (now - reported < OFTEN_ENOUGH) return;
      reported = now;
      reportProgress<Job & { readonly progress: LabProgress }>({ type: 'playing', round, share });
    },
  };
}
