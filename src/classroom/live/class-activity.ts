import type { NodeId } from '../../gossip/types.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import type { Bulletin } from './bulletin.ts';
import { Confirmation } from './confirmation.ts';
import { Demonstration } from './demonstration.ts';
import type { Question } from './notice.ts';
import { Poll } from './poll.ts';
import type { Asked, SlideState } from './slide-state.ts';

/** The deck repeats its state several times a second, so that a poll cannot outlive a closed deck. */
const SLIDE_LIFETIME_MS = 15_000;
/** After a poll has ended, a few more bulletins take it off the learners' screens. */
const CLEARING_MS = 3_000;

export interface ActivityOptions {
  readonly now: () => number;
  /** Numbers must differ from those before a restart, which members may still hold. */
  readonly nextQuestionNumber: () => number;
  readonly nextRun: () => number;
  readonly start: (demonstration: Demonstration) => void;
}

interface Ended {
  readonly poll: Poll;
  readonly demonstration: Demonstration | undefined;
  readonly at: number;
}

/**
 * What the class is doing: at most one poll, and the demonstration that answers it, if there is one. The deck's slide
 * decides, until the instructor uses the keys of the projector view or the terminal.
 */
export class ClassActivity {
  poll: Poll | undefined;
  demonstration: Demonstration | undefined;
  /** The frame of the replay. */
  position = 0;
  /** By question. A slide that is shown again still has its votes. */
  readonly polls = new Map<string, Poll>();
  /** The demonstrations that have ended with a replay. */
  readonly replays = new Map<ActName, Demonstration>();
  /** The last replay that was closed, and its frame. */
  shelved: { readonly demonstration: Demonstration; readonly position: number } | undefined;
  readonly #options: ActivityOptions;
  #earlyEnd = new Confirmation();
  #ended: Ended | undefined;
  #lastStarted: ActName | undefined;
  #slide = { changedAt: -Infinity, seenAt: -Infinity };
  #isLedByKeys = false;

  constructor(options: ActivityOptions) {
    this.#options = options;
  }

  /** What devices are being asked. */
  get question(): Question | undefined {
    return this.poll?.isOpen === true ? this.poll.question : undefined;
  }

  get isConfirmingEnd(): boolean {
    return this.#isRunning && this.#earlyEnd.isPending(this.#options.now());
  }

  /** Returns false if another window of the deck leads. */
  showSlide(slide: SlideState): boolean {
    const mayTakeOver = this.#isDeckGone && slide.isHidden !== true;
    if (slide.changedAt < this.#slide.changedAt && !mayTakeOver) return false;
    if (slide.changedAt !== this.#slide.changedAt) this.#isLedByKeys = false;
    this.#slide = { changedAt: slide.changedAt, seenAt: this.#options.now() };
    if (!this.#isLedByKeys || this.poll === undefined) this.#follow(slide);
    return true;
  }

  /** The first call asks the demonstration's question, and the second starts it. Pass undefined to stop. */
  act(name: ActName | undefined): void {
    const { demonstration } = this;
    this.#isLedByKeys = true;
    if (name === undefined) return this.#select(undefined, undefined);
    if (demonstration?.act === name && demonstration.startedAt === undefined) return this.#start(demonstration);
    const asked = { text: ACTS[name].question, answers: ACTS[name].answers };
    this.#reset(asked, name);
    const poll = this.#pollFor(asked);
    this.#select(poll, this.#prepare(name, poll));
  }

  /**
   * A clicker's press in the projector view. It leads through the poll, run and replay of `name`, or else of the next
   * demonstration. Once a replay has ended, a press backward reopens it.
   */
  press(by: 1 | -1, name = this.demonstration?.act): void {
    const { demonstration } = this;
    this.#isLedByKeys = true;
    if (demonstration === undefined || demonstration.act !== name) {
      const names = Object.keys(ACTS) as ActName[];
      if (by > 0) this.act(name ?? names[(names.indexOf(this.#lastStarted!) + 1) % names.length]);
      else this.#reopenReplay(name);
    } else if (demonstration.startedAt === undefined) {
      this.act(by > 0 ? name : undefined);
    } else if (demonstration.outcome !== undefined) {
      this.position = Math.max(0, this.position + by);
      if (this.position > demonstration.outcome.replay.length) this.act(undefined);
    } else if (this.#earlyEnd.press(this.#options.now())) {
      if (by > 0) demonstration.conclude();
      else this.act(undefined);
    }
  }

  /** Ends what a closed deck has left behind. A run continues, because the deck may only be reloading. */
  expire(): void {
    if (!this.#isLedByKeys && this.#isDeckGone && !this.#isRunning) this.#select(undefined, undefined);
  }

  /** Undefined if members need no bulletin. */
  bulletinFor(id: NodeId): Bulletin | undefined {
    const sentAt = this.#options.now();
    if (this.poll !== undefined) {
      return { ...bulletinOf(id, this.poll, this.demonstration), sentAt, question: this.question };
    }
    if (this.#ended === undefined || sentAt >= this.#ended.at + CLEARING_MS) return undefined;
    const { poll, demonstration } = this.#ended;
    const { run, lines } = bulletinOf(id, poll, demonstration);
    // A result stays on the learner's screen for a while, but nothing that was cut short does.
    const hasResult = poll.view.right !== undefined || demonstration?.outcome !== undefined;
    return hasResult ? { run, sentAt, lines } : { run: 0, sentAt, lines: [] };
  }

  get #isDeckGone(): boolean {
    return this.#options.now() - this.#slide.seenAt >= SLIDE_LIFETIME_MS;
  }

  get #isRunning(): boolean {
    return this.demonstration?.startedAt !== undefined && this.demonstration.outcome === undefined;
  }

  #follow(slide: SlideState): void {
    const { question, act, request, position = 0 } = slide;
    this.#isLedByKeys = false;
    if (question === undefined) return this.#select(undefined, undefined);
    if (request === 'reset') this.#reset(question, act);
    const poll = this.#pollFor(question);
    const demonstration = act && this.#demonstrationFor(act, poll, slide);
    this.#select(poll, demonstration);
    poll.hands = slide.hands ?? poll.hands;
    if (slide.right !== undefined) poll.settle(slide.right);
    else if (slide.isClosed === true) poll.close();
    else poll.reopen();
    if (demonstration === undefined) return;
    if (request === 'start' && demonstration.startedAt === undefined) this.#start(demonstration);
    if (request === 'conclude' && demonstration.outcome === undefined) demonstration.conclude();
    this.position = Math.min(position, demonstration.outcome?.replay.length ?? 0);
  }

  #demonstrationFor(act: ActName, poll: Poll, { position }: SlideState): Demonstration {
    const current = this.demonstration?.poll === poll ? this.demonstration : undefined;
    if (current?.startedAt !== undefined) return position === undefined ? this.#prepare(act, poll) : current;
    const replay = position === undefined ? undefined : this.replays.get(act);
    return replay ?? current ?? this.#prepare(act, poll);
  }

  #prepare(act: ActName, poll: Poll): Demonstration {
    return new Demonstration(act, this.#options.nextRun(), poll, this.#options.now);
  }

  #pollFor({ text, answers }: Asked, discardsVotes = false): Poll {
    const { now, nextQuestionNumber } = this.#options;
    const known = discardsVotes ? undefined : this.polls.get(text);
    const poll = known ?? new Poll({ number: nextQuestionNumber(), text, answers }, now, this.polls.has(text));
    this.polls.set(text, poll);
    return poll;
  }

  #reset(asked: Asked, act: ActName | undefined): void {
    this.#select(undefined, undefined);
    this.#pollFor(asked, true);
    if (act !== undefined) this.replays.delete(act);
  }

  /** Ends whatever else the class was doing. */
  #select(poll: Poll | undefined, demonstration: Demonstration | undefined): void {
    const previous = this.demonstration;
    if (poll === this.poll && demonstration === previous) return;
    if (previous?.outcome !== undefined) {
      const { length } = previous.outcome.replay;
      this.shelved = { demonstration: previous, position: Math.min(this.position, length) };
      if (length > 0) this.replays.set(previous.act, previous);
    }
    this.#ended = this.poll && { poll: this.poll, demonstration: previous, at: this.#options.now() };
    this.poll = poll;
    this.demonstration = demonstration;
    this.position = 0;
    // A name may have been hidden since the replay was last shown.
    if (demonstration?.outcome !== undefined) demonstration.conclude();
  }

  #start(demonstration: Demonstration): void {
    this.#lastStarted = demonstration.act;
    this.#earlyEnd = new Confirmation();
    this.#options.start(demonstration);
  }

  #reopenReplay(name: ActName | undefined): void {
    if (this.shelved === undefined || this.demonstration !== undefined) return;
    const { demonstration, position } = this.shelved;
    if (name !== undefined && name !== demonstration.act) return;
    this.#select(demonstration.poll, demonstration);
    this.position = position;
  }
}

function bulletinOf(id: NodeId, poll: Poll, demonstration: Demonstration | undefined): Omit<Bulletin, 'sentAt'> {
  const part = demonstration?.bulletinFor(id) ?? { run: poll.question.number, lines: [] };
  const awaitsAnswer = demonstration?.startedAt === undefined;
  return { ...part, lines: [...part.lines, ...poll.linesFor(id, awaitsAnswer)] };
}
