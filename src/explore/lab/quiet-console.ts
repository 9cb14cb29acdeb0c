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
