import type { Used } from './cpu-starvation.ts';

const STALL_SECONDS = 120;
/** One percent of that time. The watchdog thread alone uses less, and even a very busy machine grants more. */
const MIN_CPU_MS = 10 * STALL_SECONDS;

/**
 * Notices a child that has stopped making progress in our own code, such as a deadlocked module loader. The watchdog
 * thread judges only step code, and may not even have started.
 */
export class StallTimer {
  readonly #timer: NodeJS.Timeout;
  #quietSeconds = 0;
  #cpu = 0;

  constructor(onStall: () => void) {
    // Ticks are counted so that a suspended laptop adds only one.
    this.#timer = setInterval(() => {
      if (++this.#quietSeconds === STALL_SECONDS) onStall();
    }, 1000).unref();
  }

  reset(): void {
    this.#quietSeconds = 0;
  }

  hear({ cpu, isDebugged }: Used): void {
    if (cpu - this.#cpu < MIN_CPU_MS && isDebugged !== true) return;
    this.#cpu = cpu;
    this.reset();
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
