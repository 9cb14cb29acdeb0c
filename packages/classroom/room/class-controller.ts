import { ACTS, type ActName } from './acts/acts.ts';
import type { ClassActivity } from './class-activity.ts';
import { Confirmation } from './confirmation.ts';
import type { Demonstration } from './demonstration.ts';
import type { Cue, SlideState } from './slide-state.ts';

/** The deck repeats its state several times a second, so that a poll cannot outlive a closed deck. */
const SLIDE_LIFETIME_MS = 15_000;

/**
 * Gives the class its cues. They come from the deck's slide, until the instructor uses the keys of the projector view
 * or the terminal, which this class turns into the cues that a slide would give.
 */
export class ClassController {
  readonly #activity: ClassActivity;
  readonly #now: () => number;
  #slide = { changedAt: -Infinity, seenAt: -Infinity };
  #isLedByKeys = false;
  #earlyEnd = new Confirmation();
  #lastStarted: ActName | undefined;
  /** The cue that returns to the last replay. */
  #lastReplay: Cue | undefined;

  constructor(activity: ClassActivity, now: () => number) {
    this.#activity = activity;
    this.#now = now;
  }

  get isConfirmingEnd(): boolean {
    return this.#activity.isRunning && this.#earlyEnd.isPending(this.#now());
  }

  /** The demonstration whose replay a press backward would reopen. */
  get lastAct(): ActName | undefined {
    return this.#lastReplay?.act;
  }

  /** Returns false if another window of the deck leads. */
  showSlide(slide: SlideState): boolean {
    const mayTakeOver = this.#isDeckGone && slide.isHidden !== true;
    if (slide.changedAt < this.#slide.changedAt && !mayTakeOver) return false;
    if (slide.changedAt !== this.#slide.changedAt || this.#activity.poll === undefined) this.#isLedByKeys = false;
    this.#slide = { changedAt: slide.changedAt, seenAt: this.#now() };
    if (!this.#isLedByKeys) this.#give(slide);
    return true;
  }

  /** The first call asks the demonstration's question, and the second starts it. Pass undefined to stop. */
  act(name: ActName | undefined): void {
    const { demonstration } = this.#activity;
    this.#isLedByKeys = true;
    if (name === undefined) return this.#give({});
    if (demonstration?.act === name && demonstration.startedAt === undefined) {
      return this.#give({ ...cueFor(demonstration, 0), request: 'start' });
    }
    this.#give({ act: name, question: { text: ACTS[name].question, answers: ACTS[name].answers }, request: 'reset' });
  }

  /**
   * A clicker's press in the projector view. It leads through the poll, run and replay of `name`, or else of the next
   * demonstration. Once a replay has ended, a press backward reopens it.
   */
  press(by: 1 | -1, name = this.#activity.demonstration?.act): void {
    const { demonstration, position } = this.#activity;
    this.#isLedByKeys = true;
    if (demonstration === undefined || demonstration.act !== name) {
      const names = Object.keys(ACTS) as ActName[];
      if (by > 0) this.act(name ?? names[(names.indexOf(this.#lastStarted!) + 1) % names.length]);
      else if (demonstration === undefined) this.#reopenReplay(name);
    } else if (demonstration.startedAt === undefined) {
      this.act(by > 0 ? name : undefined);
    } else if (demonstration.outcome !== undefined) {
      const isPastEnd = position + by > demonstration.outcome.replay.length;
      this.#give(isPastEnd ? {} : cueFor(demonstration, Math.max(0, position + by)));
    } else if (this.#earlyEnd.press(this.#now())) {
      this.#give(by > 0 ? { ...cueFor(demonstration, 0), request: 'conclude' } : {});
    }
  }

  /** Ends what a closed deck has left behind. A run continues, because the deck may only be reloading. */
  expire(): void {
    if (!this.#isLedByKeys && this.#isDeckGone && !this.#activity.isRunning) this.#give({});
  }

  get #isDeckGone(): boolean {
    return this.#now() - this.#slide.seenAt >= SLIDE_LIFETIME_MS;
  }

  #reopenReplay(name = this.lastAct): void {
    if (this.#lastReplay !== undefined && name === this.lastAct) this.#give(this.#lastReplay);
  }

  #give(cue: Cue): void {
    const { demonstration, position } = this.#activity;
    if (cue.request === 'start') {
      this.#lastStarted = cue.act;
      this.#earlyEnd = new Confirmation();
    }
    this.#activity.follow(cue);
    const isReplayLeft = demonstration?.outcome !== undefined && this.#activity.demonstration !== demonstration;
    if (isReplayLeft) this.#lastReplay = cueFor(demonstration, position);
    // A run that was ended early has no replay, and asking again discards one.
    if (!Object.hasOwn(this.#activity.replays, this.#lastReplay?.id ?? '')) this.#lastReplay = undefined;
  }
}

function cueFor({ act, poll }: Demonstration, position: number): Cue {
  const { text, answers } = poll.question;
  return { id: poll.id, act, question: { text, answers }, isClosed: true, position };
}
