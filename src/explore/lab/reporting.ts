import { watch, WORD } from '../../host/watchdog/watch.ts';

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

interface Reporting<R> {
  report(message: R): void;
  /** Says that the run goes on, unless that was said a moment ago: rounds are many, and short. */
  reportRound(round: number): void;
  /** One more run is over, which was this share of all the work. */
  advance(share: number): void;
}

/** How a child of the lab tells whoever started it what it has found, in reports of the type `R`. */
export function reporting<R extends object>(): Reporting<R> {
  let reported = -Infinity;
  let share = 0;
  return {
    advance: (more) => void (share += more),
    report: (message) => void process.send!(message),
    reportRound: (round) => {
      const now = performance.now();
      if (now - reported < OFTEN_ENOUGH) return;
      reported = now;
      process.send!({ type: 'playing', round, share });
    },
  };
}
