/** The timer behind every animation in the terminal. */
import type { Io } from '../../terminal/io.ts';

const FRAME_MS = 40;
/** Even a still picture gets a tick this often, so that a key which changes the playback takes effect soon. */
const LONGEST_WAIT_MS = 200;
/** After a longer gap, the process was suspended or starved, and the learner has seen none of that time. */
const LONGEST_TICK_MS = 500;

export class FrameClock {
  readonly #io: Pick<Io, 'later' | 'now'>;
  readonly #onTick: (milliseconds: number) => number | void;
  #cancel: (() => void) | undefined;

  /** `onTick` gets the time since the previous tick, and may return for how long nothing will change. */
  constructor(io: Pick<Io, 'later' | 'now'>, onTick: (milliseconds: number) => number | void) {
    this.#io = io;
    this.#onTick = onTick;
  }

  setRunning(isRunning: boolean): void {
    if (!isRunning) {
      this.#cancel?.();
      this.#cancel = undefined;
    } else if (this.#cancel === undefined) {
      this.#schedule(this.#io.now(), FRAME_MS);
    }
  }

  #schedule(previous: number, delay: number): void {
    const cancel = this.#io.later(() => {
      const now = this.#io.now();
      const still = this.#onTick(Math.min(LONGEST_TICK_MS, now - previous)) ?? 0;
      if (this.#cancel !== cancel) return;
      // If a frame takes long to draw, frames are skipped, which leaves time for keys.
      const cost = this.#io.now() - now;
      this.#schedule(now, Math.max(FRAME_MS - cost, cost, Math.min(LONGEST_WAIT_MS, still)));
    }, delay);
    this.#cancel = cancel;
  }
}
