import type { NodeId } from '../../gossip/types.ts';
import type { Bulletin, RoomMessage } from './bulletin.ts';
import type { Question } from './notice.ts';
import { Poll } from './poll.ts';
import type { SlidePollView } from './projector-view.ts';

/** The deck repeats its question while the slide is shown, so that a poll cannot outlive a closed deck. */
const LIFETIME_MS = 10_000;
/** After that, a few more bulletins take the question off the learners' screens. */
const CLEARING_MS = 3_000;

/** The polls of the deck's question slides. A slide that is shown again still has its votes. */
export class SlidePolls {
  readonly #now: () => number;
  readonly #nextNumber: () => number;
  readonly #polls = new Map<string, Poll>();
  #latest: Poll | undefined;
  #endsAt = -Infinity;

  constructor(now: () => number, nextNumber: () => number) {
    this.#now = now;
    this.#nextNumber = nextNumber;
  }

  get current(): Poll | undefined {
    return this.#now() < this.#endsAt ? this.#latest : undefined;
  }

  get view(): SlidePollView | undefined {
    const poll = this.current;
    return poll && { text: poll.question.text, counts: poll.counts };
  }

  /** Pass undefined when the deck leaves the slide. */
  show(asked: Omit<Question, 'number'> | undefined, isClosed = false): void {
    if (asked === undefined) {
      this.#endsAt = Math.min(this.#endsAt, this.#now());
      return;
    }
    this.#latest = this.#polls.get(asked.text) ?? new Poll({ ...asked, number: this.#nextNumber() }, this.#now);
    this.#polls.set(asked.text, this.#latest);
    this.#endsAt = this.#now() + LIFETIME_MS;
    if (isClosed) this.#latest.close();
    else this.#latest.reopen();
  }

  bulletin(): Bulletin | undefined {
    if (this.#latest === undefined || this.#now() >= this.#endsAt + CLEARING_MS) return undefined;
    const { question } = this.#latest;
    const isAsked = this.current?.isOpen === true;
    return { run: question.number, sentAt: this.#now(), question: isAsked ? question : undefined, lines: [] };
  }

  receive(from: NodeId, message: RoomMessage): void {
    if (message.type === 'report') this.#latest?.vote(from, message.guess);
  }
}
