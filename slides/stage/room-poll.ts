import type { RevealApi } from 'reveal.js';
import { RETRY_MS, type RoomLink } from './room-link.ts';
import { isSimulating, PRESSES, type KeyPress } from './room.ts';
import type { Tally } from './vote-tally.ts';

/** While a class is in the room, a slide's question is a poll. The first press closes it, and reveals the tally. */
export class RoomPolls {
  readonly #deck: RevealApi;
  readonly #link: RoomLink;
  readonly #tallies: ReadonlyMap<Element, Tally>;
  #isAsking = false;

  /** Only the leader opens polls. The speaker view can close one. */
  constructor(deck: RevealApi, link: RoomLink, tallies: ReadonlyMap<Element, Tally>, isLeader: boolean) {
    this.#deck = deck;
    this.#link = link;
    this.#tallies = tallies;
    link.onChange(() => this.#show());
    if (!isLeader) return;
    for (const event of ['slidechanged', 'fragmentshown']) deck.on(event, () => this.#ask());
    setInterval(() => this.#ask(), RETRY_MS);
  }

  /** Returns whether the poll took the key. */
  press({ keyCode, repeat }: KeyPress): boolean {
    const tally = this.#tally;
    const isDue = PRESSES[keyCode] === 1 && !this.#deck.isOverview() && !this.#deck.isPaused();
    if (!isDue || tally?.hasHiddenVotes !== true) return false;
    if (repeat === true) return true;
    // At once, so that the deck goes on even if the room hangs.
    tally.reveal();
    this.#ask();
    return true;
  }

  get #tally(): Tally | undefined {
    return this.#tallies.get(this.#deck.getCurrentSlide());
  }

  #ask(): void {
    const tally = this.#tally;
    const slide = this.#deck.getCurrentSlide();
    if (isSimulating(slide) || slide.querySelector('.beat.visible') !== null) tally?.reveal();
    const isAsking = tally !== undefined && (this.#link.state.hasClass === true || tally.isPoll) && !document.hidden;
    if (isAsking) this.#link.send({ do: 'poll', question: tally.question, isClosed: tally.isRevealed });
    else if (this.#isAsking) this.#link.send({ do: 'poll' });
    this.#isAsking = isAsking;
  }

  #show(): void {
    const { view } = this.#link.state;
    for (const tally of this.#tallies.values()) {
      if (view === undefined) tally.losePoll();
      else if (view.poll?.text === tally.question.text) tally.showPoll(view.poll);
    }
  }
}
