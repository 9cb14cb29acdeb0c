import { button, el, setText } from '../../../canvas/dom.ts';
import type { Shared } from './windows.ts';

/** How much time is left, and since when it runs; both in milliseconds. */
interface State {
  readonly left: number;
  /** On the clock of this machine, which both windows have; undefined while it stands. */
  readonly since: number | undefined;
}

/** The same, and whether the exercise has begun. */
type Shown = State & { readonly started: boolean };

const TICK = 250;
/** A slide that was shown for less than this was only paged past. */
const PAGED_PAST_MS = 30_000;

/**
 * Counts down the minutes of an exercise, large enough for the last row. A button: pressing it pauses.
 * It goes on while another slide is shown, because the room goes on working.
 */
export class Countdown implements Shared {
  readonly element = button('', () => this.toggle(), 'countdown');
  readonly #time = el('span');
  readonly #key = el('small');
  readonly #duration: number;
  #state: State;
  #started = false;
  #pressed = false;
  #timer: ReturnType<typeof setInterval> | undefined;
  /** Is told when it was started or paused here. */
  onUse: (countdown: Countdown) => void = () => {};

  constructor(minutes: number) {
    this.element.append(this.#time, this.#key);
    this.#duration = minutes * 60_000;
    this.#state = { left: this.#duration, since: undefined };
    this.#show();
  }

  get state(): Shown {
    return { ...this.#state, started: this.#started };
  }

  adopt(state: Shown): void {
    this.#started = state.started;
    this.#become(state);
  }

  /** What began by itself gives way to what had begun before. */
  givesWayTo(state: Shown): boolean {
    return state.started && !this.#pressed;
  }

  /** Starts the countdown, unless the exercise has already begun. */
  begin(): void {
    if (!this.#started) this.#turn();
  }

  /** Resets a countdown that has only just started by itself. One that was paused or resumed stays as it is. */
  leave(): void {
    const { left, since } = this.#state;
    if (since === undefined || left !== this.#duration || Date.now() - since >= PAGED_PAST_MS) return;
    this.reset();
  }

  reset(): void {
    this.adopt({ left: this.#duration, since: undefined, started: false });
    this.onUse(this);
  }

  toggle(): void {
    this.#pressed = true;
    this.#turn();
  }

  #turn(): void {
    this.#started = true;
    this.#become({ left: this.#left(), since: this.#state.since === undefined ? Date.now() : undefined });
    this.onUse(this);
  }

  #left(): number {
    const { left, since } = this.#state;
    return since === undefined ? left : left - (Date.now() - since);
  }

  #become({ left, since }: State): void {
    this.#state = { left, since };
    clearInterval(this.#timer);
    if (since !== undefined) this.#timer = setInterval(() => this.#show(), TICK);
    this.#show();
  }

  #show(): void {
    const left = this.#left();
    const seconds = Math.abs(left < 0 ? Math.floor(left / 1000) : Math.ceil(left / 1000));
    const clock = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    const runs = this.#state.since !== undefined;
    setText(this.#time, `${left < 0 ? '−' : ''}${clock}`);
    setText(this.#key, runs ? 'Enter pauses' : 'Enter resumes');
    this.element.classList.toggle('over', left < 0);
  }
}
