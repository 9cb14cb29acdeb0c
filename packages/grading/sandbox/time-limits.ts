import { usageOf, MEGABYTES_IN_ALL } from './isolation.ts';
import { MAX_PATIENCE_SECONDS } from '../../../src/runner/tests/outcome.ts';

/**
 * How much of the processor loading the code, and each test, may take, in milliseconds. Learners have two
 * seconds without a sign of life; a cell gives none within a test, so a long test must fit in as a whole.
 */
export const PATIENCE = MAX_PATIENCE_SECONDS * 1000;
/** What a unit may take of the processor as a whole. Slow code that is right must get there: a shuffle of all members a call, say. */
export const BUDGET = 90_000;
/** By the clock, so many times as long: other programs want the processor too. */
const BUSY = 20;
/** Where the system does not say what a process uses, the clock must do. */
const BUSY_WITHOUT_USAGE = 3;

const EVERY = process.platform === 'darwin' ? 250 : 50;
/** After a longer time between two looks we were paused, by Ctrl-Z or a closed lid, and that is nobody's fault. */
const LONGEST_GAP = 1000;

export type Excess = 'endless' | 'slow' | 'memory';

/** Watches a process from outside: what it does cannot keep this from happening. */
export interface Watch {
  /** It has shown life: the time for the next thing starts. */
  alive(): void;
  stop(): void;
}

/** @param patience what loading the code, and each test, may take, where that is not {@link PATIENCE} */
export function watch(pid: number, onExcess: (excess: Excess) => void, patience = PATIENCE): Watch {
  let usage = usageOf(pid);
  let [clock, lastLook] = [0, performance.now()];
  const start = { cpu: usage?.cpu ?? 0, clock };
  let mark = { ...start };
  const timer = setInterval(() => {
    usage = usageOf(pid) ?? usage;
    clock += Math.min(performance.now() - lastLook, LONGEST_GAP);
    lastLook = performance.now();
    const busy = usage === undefined ? BUSY_WITHOUT_USAGE : BUSY;
    const cpu = usage?.cpu ?? 0;
    if ((usage?.megabytes ?? 0) > MEGABYTES_IN_ALL) onExcess('memory');
    else if (cpu - mark.cpu > patience || clock - mark.clock > busy * patience) onExcess('endless');
    else if (cpu - start.cpu > BUDGET || clock - start.clock > busy * BUDGET) onExcess('slow');
  }, EVERY);
  return {
    alive: () => void (mark = { cpu: usage?.cpu ?? 0, clock }),
    stop: () => clearInterval(timer),
  };
}
