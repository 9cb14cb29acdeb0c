import type { RevealApi } from 'reveal.js';
import { RETRY_MS, ROOM_CHANGED, type RoomLink } from './room-link.ts';
import { hasRunBegun, PRESSES, type KeyPress } from './room.ts';
import type { Tally } from './vote-tally.ts';

/**
 * While a class is in the room, a slide's question is a poll. The first press closes it and reveals the tally, and a
 * press backward reopens it.
 */
export class RoomPolls {
  readonly #deck: RevealApi;
  readonly #link: RoomLink;
  readonly #tallies: ReadonlyMap<Element, Tally>;
  /** Only the projector's window talks to the room. The speaker view shares its tallies. */
  readonly #isLeader: boolean;
  #isAsking = false;

  constructor(deck: RevealApi, link: RoomLink, tallies: ReadonlyMap<Element, Tally>, isLeader: boolean) {
    this.#deck = deck;
    this.#link = link;
    this.#tallies = tallies;
    this.#isLeader = isLeader;
    link.onChange(() => this.#show());
    for (const event of ['slidechanged', 'fragmentshown', 'fragmenthidden']) deck.on(event, () => this.#ask());
    setInterval(() => this.#ask(), RETRY_MS);
  }

  /** Returns whether the poll took the key. */
  press({ keyCode, repeat }: KeyPress): boolean {
    const tally = this.#tally;
    if (tally?.isPoll !== true || this.#deck.isOverview() || this.#deck.isPaused() || this.#hasRunBegun) return false;
    const step = PRESSES[keyCode];
    if (!(step === 1 && tally.hasHiddenVotes) && !(step === -1 && tally.isRevealed)) return false;
    if (repeat !== true) tally.setRevealed(step === 1);
    this.#ask();
    return true;
  }

  get #tally(): Tally | undefined {
    return this.#tallies.get(this.#deck.getCurrentSlide());
  }

  get #hasRunBegun(): boolean {
    return hasRunBegun(this.#deck.getCurrentSlide(), this.#isLeader);
  }

  #ask(): void {
    const tally = this.#tally;
    tally?.followRun(this.#hasRunBegun);
    document.dispatchEvent(new Event(ROOM_CHANGED));
    if (!this.#isLeader) return;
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
